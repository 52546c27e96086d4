package dev.kubeone.steps.watchdog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.check.ScratchHost;
import dev.kubeone.steps.scripts.ScriptFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the watchdog against a timeline of API server states, with one character for each round of two seconds: R is ready, E
 * has lost etcd, H hangs, S shuts down, P starts, and - does not listen.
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
            set -- https://dead https://other
            """;

    @TempDir
    private Path root;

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

    private List<String> actions(String own, String other, String kernel) throws IOException {
        var log = Files.createFile(root.resolve("actions"));
        new ScratchHost(root)
                .output("own=%s other=%s kernel=%s log='%s'\n".formatted(own, other, kernel, log)
                        + STAND_INS
                        + ScriptFiles.text("watchdog/api-watchdog.sh"));
        return Files.readAllLines(log);
    }
}
