package dev.kubeone.client.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.local.LocalMode;
import dev.kubeone.client.run.BackupSchedules;
import dev.kubeone.client.run.Runs;
import dev.kubeone.client.run.ScheduleTimes;
import dev.kubeone.client.run.Schedules;
import dev.kubeone.client.server.Purpose;
import dev.kubeone.client.server.Server;
import dev.kubeone.manifests.loading.ManifestSource;
import dev.kubeone.model.backup.ScheduledBackup;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.testing.DevServer;
import dev.kubeone.workflows.contract.Names;
import io.temporal.client.WorkflowOptions;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** A client for real hosts reaches nothing that is for simulated hosts, and the other way around. No worker runs. */
final class OtherHostsIT {
    /** Cluster "prod" has an open run, "nightly" has only schedules, and fleet "shops" has an open rollout. */
    private static final List<String> BY_NAME = """
            approve prod -y
            pause prod
            resume prod
            retry prod
            skip prod --reason test
            force prod --reason test
            cancel prod
            cancel prod --now --reason test
            set max-unavailable prod 2
            status prod
            watch prod
            history prod
            sign prod -y
            sign nightly -y
            drift prod
            kubeconfig prod
            kubeconfig generate prod --group dev
            machines list prod
            machinedeployments list prod
            machinedeployments pause prod pool
            machinedeployments resume prod pool
            machinedeployments rollout prod pool
            machinedeployments scale prod pool 2
            etcd snapshot etcd.db --cluster prod
            backup create prod
            backup list prod
            backup verify --cluster prod
            backup download --cluster prod
            backup delete latest -y --cluster prod
            backup schedule create prod --every 6h
            backup schedule describe nightly
            backup schedule trigger nightly
            backup schedule delete nightly
            schedule describe nightly
            schedule pause nightly
            schedule resume nightly
            schedule trigger nightly
            schedule delete nightly
            schedule update -m nightly.yaml --every 1h
            fleet watch shops
            fleet approve shops -y
            fleet pause shops
            fleet resume shops
            fleet retry shops
            fleet skip shops prod
            fleet cancel shops
            """.lines().toList();

    private static final ScheduleTimes TIMES =
            new ScheduleTimes(ScheduleTimes.Rhythm.every("300d", Duration.ofDays(300)), null, null);

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    @TempDir
    private Path folder;

    @Test
    void everyCommandThatTakesTheNameOfAClusterOrFleetIsCovered() {
        var root = Program.line(ConsoleContext.ofProcess(), (flags, purpose) -> {
            throw new AssertionError("no server is needed");
        });

        assertThat(takingAName(root))
                .contains("schedule trigger", "fleet cancel", "backup delete")
                .filteredOn(command -> !command.equals("ui")) // It only prints a link.
                .allSatisfy(command -> assertThat(BY_NAME).anyMatch(line -> line.startsWith(command + " ")));
    }

    @ParameterizedTest
    @CsvSource({"real, simulated", "simulated, real"})
    void everyCommandRefusesWhatIsForTheOtherKind(String theirs, String ours) throws IOException {
        Files.writeString(folder.resolve("kubeone.yaml"), CommandCase.MANIFEST);
        Files.writeString(folder.resolve("nightly.yaml"), CommandCase.MANIFEST.replace("name: prod", "name: nightly"));
        try (var server = LocalMode.of(console(theirs)).open(Purpose.LOOK)) {
            create(server);
            var lists = List.of("list", "schedule list");
            Awaitility.await("the server to list the run and the schedule")
                    .atMost(Duration.ofMinutes(1))
                    .until(() ->
                            lists.stream().allMatch(list -> run(theirs, list).matches("(?s)0 .*(prod|nightly).*")));

            SoftAssertions.assertSoftly(softly -> {
                BY_NAME.forEach(line -> softly.assertThat(run(ours, line))
                        .as(line)
                        .startsWith("2 ")
                        .contains("set KUBEONE_HOSTS=" + theirs));
                Stream.of("list", "status", "schedule list", "sign -y")
                        .forEach(line ->
                                softly.assertThat(run(ours, line)).as(line).matches("(?ms)0 .*^No .*"));
            });

            assertThat(new Runs(server).atWork("prod")).isPresent();
            assertThat(run(theirs, "schedule describe nightly"))
                    .contains("firings: 0 started")
                    .doesNotContain("paused");
            assertThat(run(theirs, "backup schedule describe nightly")).startsWith("0 ");
        } finally {
            LocalMode.of(console(theirs)).stop();
        }
    }

    private void create(Server server) {
        new Runs(server).start(RunKind.INSTALL, request("kubeone.yaml"));
        var nightly = request("nightly.yaml");
        new Schedules(server).create(nightly, TIMES, Instant.now());
        new BackupSchedules(server).set(new ScheduledBackup(nightly.manifest(), 1, 0, false), TIMES);
        var rollout = WorkflowOptions.newBuilder()
                .setWorkflowId(Names.rollout("shops"))
                .setTaskQueue(server.taskQueue());
        server.client()
                .newUntypedWorkflowStub("WorkerKeyWorkflow", rollout.build())
                .start();
    }

    private RunRequest request(String file) {
        var manifest = ManifestSource.of(file, folder).load().manifest();
        return new RunRequest(manifest, FileBundle.EMPTY, true, false, "ana@desk", RunOptions.NONE);
    }

    private static Stream<String> takingAName(CommandLine command) {
        var spec = command.getCommandSpec();
        var named = spec.findOption("--cluster") != null
                || spec.positionalParameters().stream()
                        .anyMatch(each -> each.paramLabel().matches("CLUSTER|FLEET"));
        return Stream.concat(
                named ? Stream.of(spec.qualifiedName().replaceFirst("\\S+ ", "")) : Stream.empty(),
                command.getSubcommands().values().stream().flatMap(OtherHostsIT::takingAName));
    }

    /** Returns the exit code, a space and the output. */
    private String run(String hosts, String line) {
        output.reset();
        var console = console(hosts);
        var code = Program.run(
                line.split(" "),
                console,
                (flags, purpose) -> LocalMode.of(console).open(Purpose.LOOK));
        return code + " " + output.toString(UTF_8);
    }

    private ConsoleContext console(String hosts) {
        var environment = Map.of(
                "KUBEONE_HOSTS", hosts,
                "XDG_STATE_HOME", folder.resolve("state").toString(),
                "XDG_CONFIG_HOME", folder.resolve("config").toString(),
                "XDG_CACHE_HOME", folder.resolve("cache").toString(),
                "PATH", DevServer.program().getParent().toString(),
                "HOSTNAME", "desk");
        var stream = new PrintStream(output, true, UTF_8);
        return new ConsoleContext(
                stream,
                stream,
                new BufferedReader(new StringReader("")),
                false,
                false,
                environment,
                folder,
                Clock.systemUTC());
    }
}
