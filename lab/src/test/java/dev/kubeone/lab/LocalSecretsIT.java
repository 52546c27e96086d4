package dev.kubeone.lab;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.testing.NeedsLab;
import dev.kubeone.testing.Unpacked;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Secrets under harmless names are in nothing that local mode keeps or serves. */
@NeedsLab
@ResourceLock(LabHosts.SECOND_LANE)
class LocalSecretsIT {

    private static final String MARKER = "mark3r";

    @TempDir
    private Path directory;

    @Test
    void whatUsersWriteIsInNoHistoryStoreOrLog() throws IOException {
        try (var local = new LocalClient(directory)) {
            plant("first");
            var output =
                    new StringBuilder(local.client("apply", "-y").mustSucceed().output());
            local.client("schedule", "create", "--every", "24h").mustSucceed();
            local.client("drift", "prod").mustSucceed();

            plant("second");
            var plan = plan(local);
            assertThat(plan.findValuesAsText("name")).contains("WriteFiles", "ApplyAddons", "ApplyHelmRelease");

            assertThat(plan(local).required("hash")).isEqualTo(plan.required("hash"));
            output.append(plan).append(local.client("apply", "-y").mustSucceed().output());

            try (var stranger = new Stranger(local)) {
                var served = stranger.schedule() + stranger.histories("");
                assertThat(served).contains("cp-1: write the manifest's files", "/etc/greeting");
                assertClean("histories and schedules", served);
                assertThat(served)
                        .as("a key request, which anyone could answer")
                        .doesNotContain("WorkerKeyWorkflow");
            }
            assertClean("output", output.toString());
        }

        var state = directory.resolve("kubeone");
        try (var all = Files.walk(state)) {
            var kept = all.filter(file -> Files.isRegularFile(file) && !file.startsWith(state.resolve("simulated")))
                    .toList();
            assertThat(kept.stream()
                            .map(file -> state.relativize(file).getName(0).toString()))
                    .contains("temporal.db", "payloads", "snapshots", "logs", "runs");
            for (var file : kept) {
                assertClean(file.toString(), Files.readString(file, ISO_8859_1));
            }
        }
    }

    @Test
    @EnabledIfSystemProperty(
            named = "user.name",
            matches = "root",
            disabledReason = "only root can become another user")
    void anotherUserGetsNeitherASecretNorAStep(@TempDir Path home) throws IOException {
        try (var local = new LocalClient(directory)) {
            plant("first");
            local.client("apply", "-y").mustSucceed();
            var server = local.json("local", "status").required("server");
            local.shell("chmod 755 . && cp -rL $KUBEONE_HOME/. %1$s && chown -R nobody %1$s".formatted(home))
                    .mustSucceed();
            var other =
                    "setpriv --reuid nobody --regid nogroup --clear-groups env XDG_STATE_HOME=%1$s XDG_CONFIG_HOME=%1$s XDG_CACHE_HOME=%1$s TEMPORAL_ADDRESS=%2$s "
                            .formatted(home, server.required("address").asText());

            assertThat(local.shell(other + "find kubeone.yaml kubeone -type f -readable 2>/dev/null")
                            .output()
                            .lines())
                    .containsExactly("kubeone.yaml");
            var client = other + home.resolve("bin/kubeone-client");
            assertThat(local.shell(client + " kubeconfig -m kubeone.yaml")
                            .mustExit(15)
                            .output())
                    .contains("is not among the allowed signers");
            assertThat(local.shell(client + " start-reset -y").mustExit(15).output())
                    .contains("is not among the allowed signers");
            local.client("drift", "prod").mustSucceed();
        }
    }

    @Test
    void aTypedPasswordBelongsToItsRun() throws IOException {
        try (var local = new LocalClient(directory);
                var stranger = new Stranger(local)) {
            plant("first");
            local.client("schedule", "create", "--every", "24h").mustSucceed();

            local.shell("echo typed | $KUBEONE_HOME/bin/kubeone-client apply -y --ask-sudo-password")
                    .mustSucceed();
            local.client("kubeconfig", "prod").mustSucceed();

            assertThat(stranger.histories("WorkflowType = 'ApplyWorkflow'")).contains("sudoPassword");
            assertThat(stranger.schedule()).contains("cp-1").doesNotContain("sudoPassword");
            assertThat(stranger.histories("WorkflowType = 'LookupWorkflow'"))
                    .contains("cp-1")
                    .doesNotContain("sudoPassword");
        }
    }

    private static JsonNode plan(LocalClient local) {
        return local.shell("$KUBEONE_HOME/bin/kubeone-client plan -o json 2>/dev/null")
                .json();
    }

    private static void assertClean(String what, String text) throws IOException {
        var found = Pattern.compile(MARKER + "[a-z-]*").matcher(Unpacked.of(text));
        assertThat(found.results().map(MatchResult::group).distinct()).as(what).isEmpty();
    }

    private void plant(String round) throws IOException {
        write("kubeone.yaml", round, """
                apiVersion: kubeone.k8c.io/v1beta2
                kind: KubeOneCluster
                name: prod
                versions: {kubernetes: 1.33.13}
                cloudProvider: {none: {}}
                controlPlane:
                  hosts:
                    - {publicAddress: 192.0.2.11, hostname: cp-1, sshUsername: op, sshPrivateKeyFile: /key}
                addons: {enable: true, path: addons}
                helmReleases:
                  - chart: ./shop
                    namespace: shop
                    values:
                      - valuesFile: values.yaml
                      - inline: {env: [{name: DB, value: PLANTED-inline}], ratio: 0.5}
                files:
                  - {path: /etc/greeting, content: PLANTED-content}
                  - {path: /etc/notes, source: notes.txt}
                """);
        write("values.yaml", round, "edition: PLANTED-values\n");
        write("notes.txt", round, "PLANTED-source\n");
        write("shop/Chart.yaml", round, "{apiVersion: v2, name: shop, version: 1.0.0}\n");
        write("shop/values.yaml", round, "color: PLANTED-chart\n");
        // Large enough for the payload store.
        var noise = new byte[150_000];
        new Random(1).nextBytes(noise);
        write("addons/settings.yaml", round, """
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: settings, namespace: default}
                data: {color: PLANTED-addon, noise: x%s}
                """.formatted(HexFormat.of().formatHex(noise)));
    }

    private void write(String name, String round, String text) throws IOException {
        var file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text.replace("PLANTED", MARKER + "-" + round));
    }
}
