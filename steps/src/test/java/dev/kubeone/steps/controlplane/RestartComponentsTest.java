package dev.kubeone.steps.controlplane;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.check.ScratchHost;
import dev.kubeone.steps.scripts.Script;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A control plane's node keeps its heartbeat while its components restart, and no longer than that. */
class RestartComponentsTest {
    /** Each wait of the restart ends only after another heartbeat. */
    private static final String HOST = """
            touch beats
            mkfifo tick
            exec 7<>tick
            node_name() { echo cp-1; }
            sleep() { read -rt 30 -u 7; }
            kubectl() { echo "$*" >>beats; }
            another_beat() {
              local before=$(wc -l <beats)
              echo >&7
              for _ in {1..300}; do
                if (($(wc -l <beats) > before)); then return; fi
                command sleep 0.1
              done
              return 1
            }
            stop_processes() { another_beat; }
            wait_until() { another_beat; }
            systemctl() { echo "$*"; }
            unit_does() { echo "$*"; }
            stop_stale_leader() { :; }
            last_error() { :; }
            """;

    /** Prints the exit status of the process that sends the heartbeats. */
    private static final String ENDED = "wait $heartbeats 2>/dev/null || echo \"ended with $?\"";

    @TempDir
    private Path root;

    @Test
    void theLeaseIsRenewedUntilTheComponentsAreHealthy() {
        assertThat(run("restart_components kube-apiserver kube-scheduler; " + ENDED))
                .containsExactly("stop kubelet", "start kubelet", "ended with 143");
        assertThat(root.resolve("beats"))
                .content()
                .matches("(.*/admin.conf .* -n kube-node-lease patch lease cp-1 .*"
                        + "\"renewTime\":\"[-\\d]{10}T[:\\d]{8}\\.\\d{6}Z\"}}\n){3,}");
    }

    @Test
    void theOnlyControlPlaneRestartsWithoutHeartbeats() {
        var refused = "kubectl() { echo >>beats; echo 'connection refused' >&2; return 1; }\n";

        assertThat(run(refused + "restart_components kube-apiserver; " + ENDED))
                .contains(
                        "could not renew the lease of node cp-1: connection refused",
                        "start kubelet",
                        "ended with 143");
    }

    @Test
    void aFailedRestartEndsTheHeartbeats() {
        var unhealthy = """
                wait_until() { return 1; }
                fail() { echo "$1"; exit 0; }
                systemctl() { if [[ $1 == start ]]; then %s; fi; }
                """.formatted(ENDED);

        assertThat(run(unhealthy + "restart_components kube-apiserver"))
                .containsSubsequence("kube-apiserver is not healthy after its restart: ", "ended with 143");
    }

    private List<String> run(String commands) {
        return new ScratchHost(root)
                .commands(Script.file("controlplane/restart.sh")
                                .with("controlplane/heartbeats.sh")
                                .text() + "\ncd '" + root + "'\n" + HOST + commands)
                .lines()
                .toList();
    }
}
