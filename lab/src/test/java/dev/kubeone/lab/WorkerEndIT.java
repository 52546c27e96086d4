package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.testing.NeedsLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * The shipped worker exits on SIGTERM from systemd or Kubernetes, regardless of signal handlers installed by native
 * code.
 */
@NeedsLab
@ResourceLock(LabHosts.USUAL)
class WorkerEndIT {
    @TempDir
    private Path folder;

    @Test
    void sigtermEndsAWorkerThatHasRenderedCharts() throws Exception {
        var environment = Map.of(
                "PATH",
                Checkout.temporal().getParent() + ":" + System.getenv("PATH"),
                "XDG_STATE_HOME",
                folder.toString(),
                "KUBEONE_HOSTS",
                "simulated",
                "KUBEONE_SIMULATION_SPEED",
                "50");
        var client = Checkout.CLIENT.toString();
        var manifest = LabCluster.write(
                folder.resolve("kubeone.yaml"),
                Program.run(environment, client, "config", "print")
                        .mustSucceed()
                        .output());
        try {
            assertThat(Program.run(environment, client, "plan", "-m", manifest.toString())
                            .output())
                    .as("a plan, for which components are rendered")
                    .contains("steps on 1 host");
            var worker = ProcessHandle.of(workerId()).orElseThrow();
            assertThat(Files.readString(Path.of("/proc", Long.toString(worker.pid()), "maps")))
                    .as("native code of the worker")
                    .contains("/helm-java");

            assertThat(worker.destroy()).isTrue();

            assertThat(worker.onExit().get(60, TimeUnit.SECONDS).isAlive()).isFalse();
        } finally {
            Program.run(environment, client, "local", "stop").mustSucceed();
        }
    }

    private long workerId() throws IOException {
        var record = new Properties();
        try (var file = Files.newInputStream(folder.resolve("kubeone/worker-simulated.properties"))) {
            record.load(file);
        }
        return Long.parseLong(record.getProperty("pid"));
    }
}
