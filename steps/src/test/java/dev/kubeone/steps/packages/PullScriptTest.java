package dev.kubeone.steps.packages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.scripts.ScriptFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the error reported when containerd fails to pull an image. */
class PullScriptTest {
    @TempDir
    private Path folder;

    @Test
    void pointsToRegistryOnRegistryError() throws IOException {
        assertThat(
                        said(
                                "elapsed: 0.1 s\nctr: failed to resolve reference \"r/pause:3\": dial tcp: connection refused\n"))
                .contains("kubeone: failed could not pull image r/pause:3: failed to resolve reference")
                .contains("connection refused")
                .contains("kubeone: next check the registry");
    }

    @Test
    void inodeExhaustionIsNotARegistryError() throws IOException {
        assertThat(said("ctr: open /var/lib/containerd/ingest/1/ref: no space left on device\n"))
                .contains("/var/lib/containerd/ingest/1/ref: no space left on device")
                .contains("kubeone: next free space or inodes on the disk of /var/lib/containerd")
                .doesNotContain("registry");
    }

    private String said(String log) throws IOException {
        Files.writeString(folder.resolve("log"), log);
        var script = ScriptFiles.text("scripts/prelude.sh")
                + ScriptFiles.text("packages/pull.sh")
                + "\nnot_pulled r/pause:3 log 'check the registry'";
        var bash = new ProcessBuilder("bash", "-c", script)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        return new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
