package dev.kubeone.steps.updates;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.check.ScratchHost;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UpdatesCheckTest {
    @TempDir
    Path directory;

    @Test
    void aHostWithoutNewPackagesNeedsNoReboot() {
        var host = new ScratchHost(directory)
                .file(
                        "/etc/apt/apt.conf.d/50unattended-upgrades",
                        "//Unattended-Upgrade::Automatic-Reboot \"true\";\n");

        assertThat(host.observe(UpdatesCheck.UPDATES)).isEqualTo(new UpdatesCheck.Facts(List.of(), List.of()));
    }

    @Test
    void reportsTheFlagAndWhatElseActsOnIt() {
        var facts = new ScratchHost(directory)
                .file("/run/reboot-required", "")
                .file("/var/log/pods/kube-system_kured-x7k2p_1/kured/0.log", "")
                .file("/etc/apt/apt.conf.d/50unattended-upgrades", "Unattended-Upgrade::Automatic-Reboot \"true\";\n")
                .observe(UpdatesCheck.UPDATES);

        assertThat(facts.rebootRequired()).singleElement().asString().endsWith("/run/reboot-required exists");
        assertThat(facts.rebootedBy()).containsExactly("kured", "unattended-upgrades");
    }

    @Test
    void aKernelOrACLibraryThatIsNewerThanTheBootNeedsOne() {
        var facts = new ScratchHost(directory)
                .file("/etc/os-release", "ID=rocky\n")
                .file("/boot/vmlinuz-5.14.0-570", "")
                .command(
                        "rpm",
                        "printf '%s\\n' '9999999999 glibc' '1 systemd' 'package dbus is not installed'; return 1")
                .observe(UpdatesCheck.UPDATES);

        assertThat(facts.rebootRequired()).containsExactly("kernel 5.14.0-570 was installed", "glibc was updated");
    }
}
