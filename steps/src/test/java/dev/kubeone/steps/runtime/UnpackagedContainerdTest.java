package dev.kubeone.steps.runtime;

import static dev.kubeone.steps.packages.PackagesCheck.PACKAGES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.check.ScratchHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnpackagedContainerdTest {
    private static final String UNIT = "/etc/systemd/system/containerd.service";

    @ParameterizedTest
    @EnabledOnOs(OS.LINUX)
    @CsvSource({"containerd, /opt/containerd /etc/systemd/system/containerd.service", "systemd, ''"})
    void onlyAProcessThatIsContainerdCounts(String name, String found, @TempDir Path root) throws IOException {
        var host = new ScratchHost(root)
                .node()
                .command("dpkg-query", "true")
                .command("apt-get", "true")
                .command("curl", "true")
                .file(UNIT, "theirs")
                .file("/opt/other", "");
        var binary = Files.copy(Path.of("/bin/bash"), root.resolve("opt/" + name), StandardCopyOption.COPY_ATTRIBUTES);
        var process = new ProcessBuilder(binary.toString()).start();
        try {
            host.command(
                    "systemctl",
                    "printf '%s\\n' MainPID=" + process.pid()
                            + " Id=containerd.service '' MainPID=0 Id=kubelet.service");

            assertThat(String.join(" ", host.observe(PACKAGES).unpackagedRuntime()))
                    .isEqualTo(found);
        } finally {
            process.destroy();
        }
    }

    /** The Flatcar variant of the script installs no package. */
    @Test
    void itsFilesAreKeptForAResetAndItsContainersGetThePackagedShim(@TempDir Path root) {
        var shim = "/usr/local/bin/containerd-shim-runc-v2";
        var task = "/run/containerd/io.containerd.runtime.v2.task/k8s.io/%s/shim-binary-path";
        var state = root + "/var/lib/kubeone";
        var host = new ScratchHost(root)
                .file(UNIT, "theirs")
                .file("/var/lib/kubeone/record/files" + root + UNIT, "theirs")
                .command("systemctl", "echo \"$*\" >>" + root + "/calls")
                .command("test", "true")
                .file(shim, "theirs")
                .file("/opt/kata-shim", "theirs")
                .file(task.formatted("etcd"), "$ROOT" + shim)
                .file(task.formatted("kata"), "$ROOT/opt/kata-shim")
                .input("CONTAINERD_CONFIG", "")
                .input("REGISTRIES", "")
                .input("UNPACKAGED", "$ROOT" + UNIT + " $ROOT" + shim);

        host.runJob(new InstallContainerd().script("flatcar"));
        host.runJob(new InstallContainerd().script("flatcar"));

        assertThat(Path.of(root + UNIT)).doesNotExist();
        assertThat(Path.of(state + "/aside" + root + UNIT)).hasContent("theirs");
        assertThat(Path.of(state + "/record/files" + root + UNIT)).doesNotExist();
        assertThat(Path.of(root + task.formatted("etcd"))).hasContent("/usr/bin/containerd-shim-runc-v2");
        assertThat(Path.of(root + task.formatted("kata"))).hasContent(root + "/opt/kata-shim");
        assertThat(root.resolve("calls")).content().containsSubsequence("reenable", "restart containerd");
    }
}
