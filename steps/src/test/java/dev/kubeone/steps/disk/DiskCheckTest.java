package dev.kubeone.steps.disk;

import static dev.kubeone.steps.disk.DiskCheck.DISK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.check.ScratchHost;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskCheckTest {
    private ScratchHost host;

    @BeforeEach
    void host(@TempDir Path root) {
        host = new ScratchHost(root);
    }

    private static final String ALMOST_FULL = "printf 'heading\\n/dev/a 10000 9700 300 97%% /data\\n'";

    @Test
    void aNewHostNeedsSpaceAboveTheEvictionThresholds() {
        assertThat(host.command("df", ALMOST_FULL).observe(DISK).belowEviction())
                .extracting(DiskCheck.Space::mount)
                .containsExactly("/data", "/data");
        assertThat(host.messages()).anyMatch(text -> text.startsWith("DiskPressure: "));
    }

    @Test
    void aFullFilesystemOfANodeIsAFinding() {
        assertThat(host.node().command("df", ALMOST_FULL).observe(DISK).full())
                .containsExactly(new DiskCheck.Space("/data", "300 KB"));
        assertThat(host.messages()).anyMatch(text -> text.startsWith("/data is full"));
    }
}
