package dev.kubeone.steps.disk;

import static dev.kubeone.steps.disk.DiskCheck.DISK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.check.ScratchHost;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/etc/default/kubelet",
                "/etc/systemd/system/kubelet.service.d/20-disk.conf",
                "/usr/lib/systemd/system/service.d/20-disk.conf"
            })
    void aFlagOfTheKubeletReplacesTheDefaultThresholds(String file) {
        var line = (file.endsWith(".conf") ? "Environment=" : "")
                + "KUBELET_EXTRA_ARGS=--eviction-hard=imagefs.available<1%\n";
        host.command("df", ALMOST_FULL);

        assertThat(host.file(file, "# " + line).observe(DISK).belowEviction()).hasSize(2);
        assertThat(host.file(file, line).observe(DISK).belowEviction()).isEmpty();
    }
}
