package dev.kubeone.steps.operation.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.scripts.ScriptFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the upgrade script handles the output of {@code kubeadm upgrade}. */
class UpgradeScriptTest {
    private static final String LATE =
            "	[ERROR CreateJob]: Job \"upgrade-health-check-1\" in the namespace \"kube-system\" did not complete in 15s: no"
                    + " condition of type Complete";

    private static final String OTHER = "	[ERROR ControlPlaneNodesReady]: there are NotReady control-planes";

    private static final String CALL =
            "upgrade apply v1.34.4 --yes --ignore-preflight-errors=Spared --ignore-preflight-errors=CoreDNSUnsupportedPlugins\n";

    @TempDir
    private Path folder;

    /** @param answers kubeadm's output for each call, where "" means success; the last entry repeats */
    private String upgrade(String setting, String... answers) throws IOException {
        for (var n = 0; n < answers.length; n++) {
            Files.writeString(folder.resolve("answer-" + (n + 1)), answers[n]);
        }
        var script = ScriptFiles.text("scripts/prelude.sh")
                + ScriptFiles.text("operation/upgrade/upgrade.sh")
                + """

                kubeadm() {
                  echo "$*" >>calls
                  local answer=answer-$(wc -l <calls)
                  if [[ ! -e $answer ]]; then answer=$(ls answer-* | tail -1); fi
                  cat "$answer"
                  [[ ! -s $answer ]]
                }
                spared_checks() { echo Spared; }
                kubectl() {
                  if [[ $* != *events* ]]; then return 1; fi
                  printf '%s\\n' 'coredns-1 Started' 'upgrade-health-check-1-x Successfully assigned it to w-1'
                }
                SETTING
                upgrade apply v1.34.4 --yes
                echo upgraded
                """.replace("SETTING", setting);
        var bash = new ProcessBuilder("bash", "-c", script)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        return new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    @Test
    void retriesOnBusyCluster() throws IOException {
        assertThat(upgrade("", LATE, LATE, ""))
                .endsWith("upgraded\n")
                .doesNotContain("kubeone: failed")
                .containsPattern("kubeone: still waiting .*its last events: Successfully assigned it to w-1\n");
        assertThat(folder.resolve("calls")).hasContent(CALL.repeat(3));
    }

    @Test
    void stopsRetryingIfClusterRunsNoJobs() throws IOException {
        assertThat(upgrade("job_patience=0", LATE))
                .doesNotContain("upgraded\n")
                .contains(
                        "kubeone: failed [decision] kubeadm's health check Job did not complete", "assigned it to w-1")
                .contains("kubeone-client force");
    }

    @Test
    void aForcedUpgradeIgnoresOnlyTheJob() throws IOException {
        upgrade("FORCE=ana", "");

        assertThat(folder.resolve("calls")).hasContent(CALL.replace("Plugins", "Plugins,CreateJob"));
    }

    @Test
    void anErrorOfSeveralLinesIsQuotedWhole() throws IOException {
        assertThat(upgrade("", """
                \t[ERROR CoreDNSMigration]: cannot migrate the following plugins:
                [whoami]
                [preflight] If you know what you are doing, you can make a check non-fatal
                """))
                .containsPattern("(?m)^kubeone: failed \\[decision] .*following plugins: \\[whoami]$");
    }

    @Test
    void otherChecksThatFailAreNamedAtOnce() throws IOException {
        assertThat(upgrade("", OTHER + "\n" + LATE + "\nerror: preflight checks failed"))
                .contains(
                        "kubeone: failed [decision] kubeadm's preflight checks failed: ControlPlaneNodesReady: there are NotReady"
                                + " control-planes; CreateJob: Job");
        assertThat(folder.resolve("calls")).hasContent(CALL);
    }
}
