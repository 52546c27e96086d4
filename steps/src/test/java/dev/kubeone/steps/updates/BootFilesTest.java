package dev.kubeone.steps.updates;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.check.ScratchHost;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The host runs kernel 6.9. A file that ends with "=" is empty, and one that ends with "!" is damaged. */
class BootFilesTest {
    private static final String DEBIAN = "/boot/vmlinuz-6.9 /boot/initrd.img-6.9 ";
    private static final String RHEL = "/boot/vmlinuz-6.9 /boot/initramfs-6.9.img /lib/modules/6.10/vmlinuz ";

    @TempDir
    Path root;

    @ParameterizedTest
    @CsvSource({
        DEBIAN + "/boot/vmlinuz-6.10, /boot has no initramfs for it",
        DEBIAN + "/boot/vmlinuz-6.10 /boot/initrd.img-6.10=, /boot/initrd.img-6.10 is empty",
        DEBIAN + "/boot/vmlinuz-6.10 /boot/initrd.img-6.10!, /boot/initrd.img-6.10 is damaged",
        RHEL + ", /boot/vmlinuz-6.10 is missing or empty",
        RHEL + "/boot/vmlinuz-6.10 /boot/initramfs-6.10kdump.img, /boot has no initramfs for it",
        "/boot/vmlinuz-6.8 /boot/initrd.img-6.8 /boot/vmlinuz-6.10, /boot has no initramfs for it",
        "/boot/vmlinuz-6.10 /boot/grub/grub.cfg, /boot has no initramfs for it"
    })
    void aKernelThatLacksAFileIsNotBooted(String files, String why) {
        assertThat(reboot(files)).contains("kernel 6.10 cannot boot: " + why).doesNotContain("systemctl reboot");
    }

    @ParameterizedTest
    @CsvSource({
        "/etc/a-container-has-no-kernel",
        "/boot/vmlinuz-6.9 /boot/vmlinuz-6.10",
        DEBIAN + "/boot/vmlinuz-6.10 /boot/initrd.img-6.10",
        "/boot/vmlinuz-6.9 /boot/initrd.img-6.9! /boot/vmlinuz-6.10 /boot/initrd.img-6.10!",
        RHEL + "/boot/vmlinuz-6.10 /boot/initramfs-6.10.img /boot/vmlinuz-0-rescue-1f /boot/initramfs-0-rescue-1f.img",
        RHEL + "/boot/vmlinuz-6.10 /boot/efi/EFI/Linux/1f-6.10.efi",
        RHEL + "/boot/1f/6.10/linux /boot/1f/6.10/initrd",
        "/lib/modules/6.10/vmlinuz /boot/ostree/rhel-1f/vmlinuz-6.10"
    })
    void otherHostsAreRebooted(String files) {
        assertThat(reboot(files)).contains("systemctl reboot");
    }

    private String reboot(String files) {
        var host = new ScratchHost(root).file("/var/lib/kubeone/cluster", "demo");
        for (var file : files.split(" ", -1)) {
            var content = file.endsWith("!") ? "damaged" : "initrd /initrd.img-6.10";
            host.file(file.replaceFirst("[=!]$", ""), file.endsWith("=") ? "" : content);
        }
        // systemctl refuses, so that the script ends.
        return host.output(
                """
                uname() { echo 6.9; }
                timeout() { grep -q initrd "$3"; }
                systemctl() { echo "systemctl $*"; return 1; }
                REQUEST=one IF_REQUIRED=false CONTROL_PLANE=false
                (
                %s
                ) || true
                """.formatted(host.relocated(new RebootHost().script("").text())));
    }
}
