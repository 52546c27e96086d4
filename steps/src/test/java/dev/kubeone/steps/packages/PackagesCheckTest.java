package dev.kubeone.steps.packages;

import static dev.kubeone.steps.packages.PackagesCheck.PACKAGES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.check.ScratchHost;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PackagesCheckTest {
    private ScratchHost host;

    @BeforeEach
    void host(@TempDir Path root) {
        host = new ScratchHost(root);
    }

    @Test
    void aPinAndAShadowingBinaryAreFound() {
        host.command("dpkg-query", "true")
                .command("apt-get", "true")
                .command("curl", "true")
                .file("/etc/apt/preferences.d/no", "Package: kubelet\nPin: release *\nPin-Priority: -1\n")
                .file("/usr/local/bin/crictl", "");

        var facts = host.observe(PACKAGES);

        assertThat(facts.pins()).containsExactly(new PackagesCheck.Pin("kubelet", "/etc/apt/preferences.d/no"));
        assertThat(facts.shadowing()).containsExactly("/usr/local/bin/crictl");
        assertThat(host.messages())
                .anyMatch(text -> text.startsWith("PackagesPinned: "))
                .anyMatch(text -> text.contains("/usr/local/bin/crictl"));
    }
}
