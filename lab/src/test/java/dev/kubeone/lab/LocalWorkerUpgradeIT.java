package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.kubeone.testing.NeedsLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** The shipped client in local mode, with a worker that another build has started, or that dies. */
@NeedsLab
@ResourceLock(LabHosts.USUAL)
class LocalWorkerUpgradeIT {
    static final String MANIFEST = """
            apiVersion: kubeone.k8c.io/v1beta2
            kind: KubeOneCluster
            name: prod
            versions: {kubernetes: 1.34.4}
            cloudProvider: {none: {}}
            controlPlane:
              hosts:
              - {publicAddress: 192.0.2.11, hostname: cp-1, sshUsername: op, sshPrivateKeyFile: /key}
            """;

    @TempDir
    private Path directory;

    @AfterEach
    void stop() {
        client("local", "stop").mustSucceed();
    }

    @Test
    void anEarlierWorkerIsReplacedOnceNoRunIsOpenAndALaterOneIsKept() throws IOException {
        var manifest = Files.writeString(directory.resolve("kubeone.yaml"), MANIFEST);
        var fault = directory.resolve("kubeone/simulated/faults/cp-1.yaml");
        Files.createDirectories(fault.getParent());
        Files.writeString(fault, "failing: {KubeadmInit: {}}\n");
        assertThat(client("apply", "-y", "-m", manifest.toString()).output()).contains("an injected fault");
        var first = worker();
        // A worker without a recorded build counts as outdated.
        recordBuild("");

        assertThat(client("local", "start").mustSucceed().output()).contains("is kept while runs may be open");
        assertThat(client("patch", "--dry-run").mustExit(22).output())
                .contains("from an earlier release", "kubeone-client local stop");
        assertThat(worker()).isEqualTo(first);

        Files.delete(fault);
        client("retry", "prod").mustSucceed();
        client("watch", "prod").mustSucceed();
        SimulatedSite.patiently("the server to list the run as closed")
                .until(() -> client("list", "-o", "json").output().contains("COMPLETED"));
        assertThat(client("local", "start").mustSucceed().output()).contains("Stopping the local worker");
        var second = worker();
        assertThat(second).isNotEqualTo(first);
        assertThat(client("apply", "-y", "-m", manifest.toString())
                        .mustSucceed()
                        .output())
                .containsIgnoringCase("nothing to do");

        recordBuild("build=999.0.0 later");
        client("local", "start").mustSucceed();
        assertThat(worker()).isEqualTo(second);
    }

    @Test
    void aClientThatFollowsARunRestartsADeadWorker() throws IOException {
        Files.writeString(directory.resolve("kubeone.yaml"), MANIFEST);
        client("local", "start").mustSucceed();
        var first = ProcessHandle.of(worker()).orElseThrow();

        try (var apply = new LocalClient(directory).start("apply", "-y")) {
            awaitText(apply, "Plan for prod");
            first.destroyForcibly();

            assertThat(apply.await(Duration.ofMinutes(4)).mustSucceed().output())
                    .contains("The local worker is not running; it was killed", "Starting a local worker");
        }
        assertThat(worker()).isNotEqualTo(first.pid());
    }

    @Test
    void commandsThatWaitRestartWhatHasDied() throws IOException {
        Files.writeString(directory.resolve("kubeone.yaml"), MANIFEST);
        var local = new LocalClient(directory);
        try (var apply = local.start("apply", "-y")) {
            awaitText(apply, "Plan for prod");
            kill("/server/pid");

            assertThat(apply.await(Duration.ofMinutes(4)).mustSucceed().output())
                    .contains("The local server is not running");
        }
        // A stopped process looks alive, so the request reaches the server and then has to wait.
        Program.run(Map.of(), "kill", "-STOP", String.valueOf(worker())).mustSucceed();
        try (var stranger = new Stranger(local);
                var list = local.start("certificates", "list", "-m", "kubeone.yaml")) {
            SimulatedSite.patiently("the request")
                    .until(() -> stranger.client()
                            .listExecutions("ExecutionStatus = 'Running'")
                            .findAny()
                            .isPresent());
            Files.writeString(
                    directory.resolve("kubeone/logs/worker-simulated.log"),
                    "Terminating due to java.lang.OutOfMemoryError: Java heap space\n",
                    StandardOpenOption.APPEND);
            kill("/simulatedWorker/pid");

            assertThat(list.await(Duration.ofMinutes(4)).mustSucceed().output())
                    .contains("The local worker is not running; it ran out of memory", "-Xmx2g");
        }
    }

    @Test
    void aDamagedDatabaseIsNamedWithAdviceThatWorks() throws IOException {
        client("local", "start").mustSucceed();
        client("local", "stop").mustSucceed();
        var local = new LocalClient(directory);
        local.shell("rm -f kubeone/temporal.db-* && truncate -s 20000 kubeone/temporal.db")
                .mustSucceed();

        var error = client("list").mustExit(10).output();

        assertThat(error).contains("the file is damaged");
        local.shell(error.replaceFirst("(?s).*(mv \\S+ \\S+);.*", "$1")).mustSucceed();
        client("list").mustSucceed();
    }

    private static void awaitText(Program program, String text) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(20))
                .until(() -> program.text().contains(text));
    }

    private void kill(String pid) throws IOException {
        var status = new LocalClient(directory).json("local", "status");
        ProcessHandle.of(status.at(pid).asLong()).orElseThrow().destroyForcibly();
    }

    private void recordBuild(String line) throws IOException {
        var record = directory.resolve("kubeone/worker-simulated.properties");
        Files.writeString(record, Files.readString(record).replaceAll("build=.*", line));
    }

    private long worker() throws IOException {
        var status = client("local", "status", "-o", "json").mustSucceed().output();
        var pid = new ObjectMapper().readTree(status).at("/simulatedWorker/pid").asLong();
        assertThat(pid).as(status).isPositive();
        return pid;
    }

    private Program.Ended client(String... arguments) {
        return new LocalClient(directory).client(arguments);
    }
}
