package dev.kubeone.steps.watchdog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.check.ScratchHost;
import dev.kubeone.steps.scripts.ScriptFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the watchdog against a timeline of API server states, with one character for each round of two seconds: R is ready, E
 * has lost etcd, H hangs, L is ready after four seconds, S shuts down, P starts, and - does not listen.
 */
class WatchdogScriptTest {
    private static final String STAND_INS = """
            round=-1
            unset SECONDS
            sleep() { round=$((round + 1)) SECONDS=$((round * $1)); ((round < ${#own})); }
            curl() {
              local states=$own
              case ${*: -1} in https://dead/*) return 28 ;; https://other/*) states=$other ;; esac
              case ${states:round:1} in
                R) echo -n ok ;;
                E) printf '[+]ping ok\\n[-]etcd failed: reason withheld\\nreadyz check failed\\n' ;;
                S) printf '[+]etcd ok\\n[-]shutdown failed: reason withheld\\nreadyz check failed\\n' ;;
                P) printf '[+]etcd ok\\n[-]informer-sync failed: reason withheld\\nreadyz check failed\\n' ;;
                H) return 28 ;;
                L) if (($5 < 4)); then return 28; fi; echo -n ok ;;
                -) return 7 ;;
              esac
            }
            ss() {
              if [[ $1 == -Htnp ]]; then
                echo '0 0 192.0.2.11:4001 192.0.2.11:6443 users:(("kube-controller",pid=7,fd=3))'
                echo '0 0 192.0.2.11:4002 192.0.2.11:6443 users:(("haproxy",pid=8,fd=3))'
                return
              fi
              if [[ $2 == --kill ]]; then
                if [[ $kernel == old ]]; then return; fi
                echo "$round reset ${*: -1}" >>"$log"
              fi
              echo '0 0 192.0.2.11:6443 192.0.2.14:4000'
            }
            pkill() { echo "$round kill" >>"$log"; }
            pgrep() { [[ $2 != "$absent" ]]; }
            set -- https://dead https://other
            """;

    @TempDir
    private Path root;

    private String absent = "nothing";
    private String journal;

    @ParameterizedTest
    @ValueSource(strings = {"REEEEEEERR", "RHHHHHHHRR", "REEHHEEHRR"})
    void connectionsAreResetFromTenSecondsAfterTheFailureUntilItEnds(String own) throws IOException {
        assertThat(actions(own, "RRRRRRRRRR", "new"))
                .extracting(action -> action.substring(0, 7))
                .containsExactly("6 reset", "7 reset");
    }

    @Test
    void theHostsOwnComponentsStayConnectedButHaproxyDoesNot() throws IOException {
        assertThat(actions("EEEEEE", "RRRRRR", "new"))
                .singleElement()
                .asString()
                .contains("not dst 192.0.2.11:4001", "not dst 127.0.0.0/8")
                .doesNotContain("4002");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a planned restart,                  RSSSSSSS-------PPPPPPPR, RRRRRRRRRRRRRRRRRRRRRRR",
        "a slow server,                      RLLLLLLLLLLLLLLLLLLLLLR, RRRRRRRRRRRRRRRRRRRRRRR",
        "a failure beside a slow server,     REEEEEEEEEEE,            LLLLLLLLLLLL",
        "an election,                        REEERRRR,                REEERRRR",
        "a lost quorum,                      REEEEEEEEEEE,            REEEEEEEEEEE",
        "another server that recovers first, REEEEEEEEEEER,           REEEEEEEERRRR",
        "short failures,                     REEEEEREEEEER,           RRRRRRRRRRRRR"
    })
    void nothingHappensDuring(String situation, String own, String other) throws IOException {
        assertThat(actions(own, other, "new")).isEmpty();
    }

    @Test
    void ifTheKernelCannotResetConnectionsTheApiServerIsKilledOnce() throws IOException {
        assertThat(actions("REEEEEEHHHHHHHH", "R".repeat(15), "old")).containsExactly("6 kill");
    }

    @Test
    void anApiServerThatIsSlowToStartIsNeverKilled() throws IOException {
        assertThat(actions("RS-HHHHHHHHHR", "R".repeat(13), "old")).isEmpty();
    }

    @Test
    void resetsBecomeRarerAndEachIsLogged() throws IOException {
        var rounds = actions("E".repeat(200), "R".repeat(200), "new").stream()
                .map(action -> Integer.parseInt(action.split(" ", 2)[0]))
                .toList();

        assertThat(rounds).startsWith(5, 6, 7).endsWith(23, 31, 47, 79, 143);
        assertThat(journal.lines())
                .hasSameSizeAs(rounds)
                .allMatch(
                        line -> line.startsWith("reset 1 connections: the API server has reported a failed etcd for "));
    }

    @ParameterizedTest
    @CsvSource({"etcd,9 kill", "kubelet,", "nothing,"})
    void aKubeletThatHasNotStartedEtcdIsReleasedFromItsApiServer(String process, String action) throws IOException {
        absent = process;

        assertThat(actions("REEEEEEEEE---", "-".repeat(13), "new"))
                .isEqualTo(Stream.ofNullable(action).toList());
    }

    private List<String> actions(String own, String other, String kernel) throws IOException {
        var log = Files.createFile(root.resolve("actions"));
        var host = new ScratchHost(root).file("/etc/kubernetes/manifests/etcd.yaml", "");
        journal =
                host.output("own=%s other=%s kernel=%s absent=%s log='%s'\n".formatted(own, other, kernel, absent, log)
                        + STAND_INS
                        + host.relocated(ScriptFiles.text("watchdog/api-watchdog.sh")));
        return Files.readAllLines(log);
    }
}
