package dev.kubeone.steps.updates;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.check.ScratchHost;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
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

        assertThat(host.observe(UpdatesCheck.UPDATES))
                .isEqualTo(new UpdatesCheck.Facts(List.of(), List.of(), List.of(), Optional.empty()));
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

    @Test
    void aDebianPackageCountsOnlyIfItWasUnpackedAfterTheBoot() {
        var host = new ScratchHost(directory)
                .file("/var/lib/dpkg/info/libc6:amd64.list", "")
                .file("/var/lib/dpkg/info/systemd.list", "");
        host.commands(host.relocated("touch -d @1 /var/lib/dpkg/info/systemd.list"));

        assertThat(host.observe(UpdatesCheck.UPDATES).rebootRequired()).containsExactly("libc6 was updated");
    }

    @Test
    void reportsSwapThatTheKubeletWouldRefuse() {
        var host = new ScratchHost(directory)
                .file("/etc/fstab", "#/old none swap sw\n/spare none swap noauto\n/swap.img\tnone swap sw 0 0");
        assertThat(host.observe(UpdatesCheck.UPDATES).swapAtBoot()).containsExactly("/swap.img");

        host.file("/var/lib/kubelet/config.yaml", "failSwapOn: false\n");
        assertThat(host.observe(UpdatesCheck.UPDATES).swapAtBoot()).isEmpty();
    }

    @Test
    void reportsAnEndpointThatCloudInitWouldForgetUnlessItsTemplateOrDnsHasIt() {
        var template = "/etc/cloud/templates/hosts.debian.tmpl";
        var entry = "192.0.2.10 api.example.test\n";
        var host = new ScratchHost(directory)
                .input("ENDPOINT", "api.example.test")
                .file("/etc/hosts", "# manage_etc_hosts is set\n# edit " + template + "\n" + entry);

        assertThat(host.file(template, entry).observe(UpdatesCheck.UPDATES).hostsTemplate())
                .isEmpty();
        assertThat(host.file(template, "").observe(UpdatesCheck.UPDATES).hostsTemplate())
                .hasValue(template);
        assertThat(host.command("getent", "return 0")
                        .observe(UpdatesCheck.UPDATES)
                        .hostsTemplate())
                .isEmpty();
    }
}
