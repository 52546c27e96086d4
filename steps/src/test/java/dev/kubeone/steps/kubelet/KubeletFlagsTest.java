package dev.kubeone.steps.kubelet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.scripts.ScriptFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests parsing of the errors that kubelet 1.34.3 exits with when it is given a nonexistent config file. */
class KubeletFlagsTest {
    private static final String ENDS = "E1224 21:09:24.725178   14873 run.go:72] \"command failed\" err=";

    @TempDir
    private Path folder;

    @Test
    void flagsAreValidIfKubeletReachesConfigLoading() throws IOException {
        assertThat(said(ENDS + "\"failed to load kubelet config file, path: /nonexistent, error: failed to read\""))
                .isBlank();
    }

    @Test
    void aGateOrAFlagThatItDoesNotKnowIsNamed() throws IOException {
        assertThat(
                        said(
                                ENDS
                                        + "\"failed to set feature gates from initial flags-based config: unrecognized feature gate: Gone\""))
                .startsWith("failed to set feature gates")
                .contains("unrecognized feature gate: Gone");
        assertThat(said(ENDS + "\"failed to parse kubelet flag: invalid argument \\\"a\\\" for \\\"--max-pods\\\"\""))
                .contains("invalid argument \"a\" for \"--max-pods\"");
        assertThat(said(ENDS + "<\n\tfailed to validate kubelet flags: unknown 'kubernetes.io' labels\n >"))
                .startsWith("failed to validate kubelet flags: unknown 'kubernetes.io' labels");
    }

    /** Returns the script's output for a fake kubelet that prints this error and exits. */
    private String said(String words) throws IOException {
        Files.writeString(folder.resolve("words"), words + "\n");
        Files.writeString(folder.resolve("kubelet"), "cat words >&2; exit 1\n");
        var script = ScriptFiles.text("kubelet/kubelet-says.sh") + "\nkubelet_refuses bash kubelet --v=1";
        var bash = new ProcessBuilder("bash", "-c", script)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        return new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
