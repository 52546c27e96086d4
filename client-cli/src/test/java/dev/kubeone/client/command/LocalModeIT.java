package dev.kubeone.client.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.client.local.LocalMode;
import dev.kubeone.client.run.Runs;
import dev.kubeone.client.server.Purpose;
import dev.kubeone.manifests.loading.ManifestSource;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.messages.RunRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

/** Tests local mode with a real server while no worker is available. */
final class LocalModeIT extends LocalServerCase {
    @Test
    void theServerIsFoundAgainAndKeepsItsPortsAndRunsWhenItIsStartedAnew() {
        startWithoutWorker();
        var first = LocalMode.of(console()).status();
        assertThat(run("list")).isZero();
        assertThat(LocalMode.of(console()).status()).isEqualTo(first);

        assertThat(run("local", "stop")).isZero();
        assertThat(LocalMode.of(console()).status().server().running()).isFalse();
        forget();

        assertThat(run("list")).isZero();
        assertThat(out()).contains("prod", "open", "Install prod 1.34.4 on 1 control plane, 1 worker");
        assertThat(LocalMode.of(console()).status().server().address())
                .isEqualTo(first.server().address());
    }

    @Test
    void stateDirectoriesThatStartAtTheSameTimeGetAServerEach() {
        var otherEnvironment = new HashMap<>(environment);
        otherEnvironment.put("XDG_STATE_HOME", folder.resolve("other").toString());
        var other = LocalMode.of(console(otherEnvironment));
        try {
            var addresses = Stream.of(LocalMode.of(console()), other)
                    .map(local -> CompletableFuture.supplyAsync(() -> connectedAddress(local)))
                    .toArray(CompletableFuture<?>[]::new);
            CompletableFuture.allOf(addresses).join();

            assertThat(addresses[0].join()).isNotEqualTo(addresses[1].join());
        } finally {
            other.stop();
        }
    }

    @Test
    void aNamespaceThatDoesNotExistIsNeitherAMissingRunNorAMissingServer() {
        startWithoutWorker();
        var address = LocalMode.of(console()).status().server().address();

        assertThat(run("status", "prod", "--address", address, "--namespace", "platform"))
                .isEqualTo(2);
        assertThat(err()).contains("platform", "namespace create");
        forget();
        assertThat(run("list", "--address", address, "--namespace", "platform")).isEqualTo(2);
        assertThat(err()).contains("platform", "namespace create");
    }

    @Test
    void withoutAWorkerEveryCommandReportsWhatIsMissing() {
        startWithoutWorker();

        assertThat(run("status", "prod")).isEqualTo(14);
        assertThat(out()).contains("Install prod 1.34.4", "no worker is responding", "by ana@desk");
        assertThat(run("pause", "prod")).isEqualTo(14);
        assertThat(err()).contains("no worker is responding; the request was not sent");
        forget();
        assertThat(run("start-install", "-y")).isEqualTo(22);
        assertThat(err()).contains("prod is locked by another run", "started by ana@desk", "no second run was started");
    }

    @Test
    void anOrphanedRunIsTerminatedOnRecordAndTheClusterIsUnlocked() {
        startWithoutWorker();
        assertThat(run("cancel", "prod")).isEqualTo(14);
        assertThat(run("cancel", "prod", "--now")).isEqualTo(2);
        forget();

        assertThat(run("cancel", "prod", "--now", "--reason", "its worker is gone"))
                .isZero();
        assertThat(out()).contains("was terminated", "its worker is gone", "no step was running");
        forget();

        run("status", "prod");
        assertThat(out()).contains("the run was terminated", "its worker is gone");
        assertThat(run("cancel", "prod", "--now", "--reason", "again")).isEqualTo(21);
        startWithoutWorker();
    }

    /** Uses a database created by Temporal CLI 1.5.1, with an open run and a schedule. */
    @Test
    void dataOfAnEarlierServerIsPreserved() throws IOException {
        var state = Files.createDirectories(folder.resolve("state/kubeone"));
        try (var kept = new GZIPInputStream(LocalModeIT.class.getResourceAsStream("/local/temporal-1.5.1.db.gz"))) {
            Files.copy(kept, state.resolve("temporal.db"));
        }

        assertThat(run("list")).isZero();
        assertThat(out()).contains("Install prod 1.33.13 on 1 control plane", "ana@desk");
        forget();
        assertThat(run("schedule", "delete", "prod")).isZero();
        assertThat(run("schedule", "delete", "prod")).isNotZero();
    }

    @Test
    void reportsAnInvalidDatabaseAndTheDataLoss() throws IOException {
        var state = Files.createDirectories(folder.resolve("state/kubeone"));
        Files.writeString(state.resolve("temporal.db"), "not a database, but long enough to have a header");

        assertThat(run("list")).isEqualTo(10);
        assertThat(err()).contains("temporal.db", "not a SQLite database", "mv ", "previous history and schedules");
        assertThat(state.resolve("temporal.db")).exists();
    }

    @Test
    void reportsAMissingServerInOneSentence() {
        assertThat(run("--address", "127.0.0.1:1", "status", "prod")).isEqualTo(14);

        assertThat(err().lines()).hasSize(1);
        assertThat(err()).startsWith("error: 127.0.0.1:1: contact the Temporal server:");
    }

    private static String connectedAddress(LocalMode local) {
        try (var server = local.open(Purpose.LOOK)) {
            return server.address();
        }
    }

    private void startWithoutWorker() {
        var manifest = ManifestSource.of("kubeone.yaml", folder).load().manifest();
        try (var server = LocalMode.of(console()).open(Purpose.LOOK)) {
            new Runs(server)
                    .start(
                            dev.kubeone.model.plan.RunKind.INSTALL,
                            new RunRequest(manifest, FileBundle.EMPTY, true, false, "ana@desk", RunOptions.NONE));
        }
    }
}
