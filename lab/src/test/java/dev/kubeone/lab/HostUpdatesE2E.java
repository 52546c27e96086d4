package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.updates.FetchUpdates;
import dev.kubeone.steps.updates.InstallUpdates;
import dev.kubeone.steps.updates.RebootHost;
import dev.kubeone.steps.updates.UpdatesReader;
import dev.kubeone.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The scripts that list, download and install updates, with the real apt and dnf. */
@OnLabHosts
@Tag(Tier.NIGHTLY)
class HostUpdatesE2E {
    private static final String BREAKS = "test -e /var/tmp/fixed || { echo the database is locked; exit 1; }";
    private static final String BUILDS = BREAKS + "; echo new >/boot/%s";
    private static final String ADVISORY = """
            <updates><update type="security" status="final" version="1"><id>LAB-1</id><title>lab</title><pkglist><collection>
            <package name="lab-ssl" epoch="0" version="2" release="1" arch="noarch"><filename>lab-ssl.rpm</filename></package>
            </collection></pkglist></update></updates>""";
    private static final String LONG = "lab-a-dependency-whose-name-is-so-long-that-dnf-wraps-its-row-in-the-table";

    private static LabHosts hosts;

    @AfterEach
    void remove() {
        hosts.close();
    }

    @Test
    void apt() {
        var host = start("bookworm");
        var source = UpdateSource.on(hosts, host).installed("lab-ssl", "lab-tool", "lab-held", "kubelet", "lab-late");
        hosts.onHost(host, "apt-mark hold lab-held; apt-mark auto lab-ssl");
        source.offer("lab-security", "lab-ssl", 2, "", "")
                .offer("updates", "lab-ssl", 3, "", "")
                .offer("updates", "lab-new", 1, "", "")
                .offer("updates", "lab-tool", 2, "lab-new", BREAKS)
                .offer("updates", "lab-held", 2, "", "")
                .offer("updates", "kubelet", 2, "", "");

        assertThat(list(host, true)).containsExactly("update lab-ssl 1 3");
        assertThat(list(host, false))
                .containsExactly(
                        "update lab-new - 1", "update lab-ssl 1 3", "update lab-tool 1 2", "kept-back lab-held other");
        assertThat(install(host, "lab-tool=2").output()).contains("also need lab-new 1, which is not in the plan");

        var planned = "lab-new=1 lab-ssl=3 lab-tool=2";
        run(host, new FetchUpdates().script(""), "UPDATES='" + planned + "'").mustSucceed();
        assertThat(source.version("lab-ssl")).isEqualTo("1");
        source.offer("updates", "lab-late", 2, "", "").offer("updates", "lab-ssl", 4, "", "");
        hosts.onHost(host, "apt-get -qq update; rm /srv/*/*.deb");
        assertThat(failure(install(host, planned))).contains("the database is locked", "lab-tool");
        assertThat(list(host, true)).contains("update lab-tool unfinished 2");

        hosts.onHost(host, "touch /var/tmp/fixed");
        install(host, planned).mustSucceed();
        assertThat(Stream.of("lab-ssl", "lab-tool", "lab-late", "lab-held", "kubelet")
                        .map(source::version))
                .containsExactly("3", "2", "1", "1", "1");
        assertThat(hosts.onHost(host, "dpkg --audit; apt-mark showauto 'lab-*'").lines())
                .containsExactly("lab-new", "lab-ssl");
        assertThat(install(host, planned).mustSucceed().output()).doesNotContain("kubeone: changed");

        hosts.onHost(host, "echo 'deb [trusted=yes] copy:/srv/gone ./' >/etc/apt/sources.list.d/gone.list");
        assertThat(failure(run(host, UpdatesReader.SCRIPT, "CONTAINERD_LINE= SECURITY_ONLY=false")))
                .contains("apt-get update failed", "/srv/gone");
    }

    @Test
    void dnf(@TempDir Path directory) throws IOException {
        var host = start("dnf");
        Stream.of("lab-ssl", "lab-tool", "lab-late", "kubelet")
                .forEach(name -> rpm(directory, "base", name, 1, "", ""));
        rpm(directory, "updates", "lab-ssl", 2, "", "");
        rpm(directory, "updates", LONG, 1, "", "");
        rpm(directory, "updates", "lab-tool", 2, "Requires: " + LONG, "%pre\n" + BREAKS);
        rpm(directory, "updates", "kubelet", 2, "", "");
        publish(directory, host);
        hosts.onHost(host, """
                rpm -i --nodeps /srv/base/noarch/*.rpm
                rm /etc/yum.repos.d/*
                printf '[updates]\\nname=updates\\nbaseurl=http://127.0.0.1:8000\\ngpgcheck=0\\nmetadata_expire=1\\n' >/etc/yum.repos.d/updates.repo
                systemd-run python3 -m http.server --bind 127.0.0.1 --directory /srv/updates
                curl -fsS --retry 5 --retry-connrefused http://127.0.0.1:8000
                """);

        assertThat(list(host, true)).containsExactly("update lab-ssl.noarch 1-1 2-1");
        assertThat(list(host, false))
                .containsExactly(
                        "update " + LONG + ".noarch - 1-1",
                        "update lab-ssl.noarch 1-1 2-1",
                        "update lab-tool.noarch 1-1 2-1");
        assertThat(install(host, "lab-tool.noarch=2-1").output())
                .contains(LONG + ".noarch 1-1, which is not in the plan");

        var planned = LONG + ".noarch=1-1 lab-ssl.noarch=2-1 lab-tool.noarch=2-1";
        run(host, new FetchUpdates().script(""), "UPDATES='" + planned + "'").mustSucceed();
        rpm(directory, "updates", "lab-late", 2, "", "");
        rpm(directory, "updates", "lab-ssl", 3, "", "");
        Files.delete(directory.resolve("updates/noarch/lab-ssl-2-1.noarch.rpm"));
        publish(directory, host);
        hosts.onHost(host, "rm /srv/updates/noarch/*; dnf -q clean all; dnf -q makecache");
        assertThat(failure(install(host, planned))).contains("the database is locked", "lab-tool");

        hosts.onHost(host, "touch /var/tmp/fixed");
        install(host, planned).mustSucceed();
        assertThat(hosts.onHost(host, "rpm -q --qf '%{VERSION}' lab-ssl lab-tool lab-late kubelet"))
                .isEqualTo("2211");
        assertThat(install(host, planned).mustSucceed().output()).doesNotContain("kubeone: changed");

        hosts.onHost(
                host,
                "sed -i '/<data type=.updateinfo/,/<.data>/d' /srv/updates/repodata/repomd.xml; dnf -q clean all");
        assertThat(failure(run(host, UpdatesReader.SCRIPT, "CONTAINERD_LINE= SECURITY_ONLY=true")))
                .contains("no enabled repository has advisories");

        hosts.onHost(
                host,
                "printf '[gone]\\nname=gone\\nbaseurl=file:///srv/gone\\ngpgcheck=0\\nskip_if_unavailable=1\\n' >/etc/yum.repos.d/gone.repo");
        assertThat(failure(run(host, UpdatesReader.SCRIPT, "CONTAINERD_LINE= SECURITY_ONLY=false")))
                .contains("repository 'gone'");
    }

    @ParameterizedTest
    @CsvSource({
        "bookworm, containerd.io, apt-mark showhold",
        "dnf, containerd.io.x86_64, cat /etc/dnf/plugins/versionlock.list"
    })
    void containerd(String system, String name, String holds, @TempDir Path directory) {
        var host = start(system);
        try (var product = new InProcess("updates", directory)) {
            installContainerd(product, "2.2.9", 1);
            assertThat(runningContainerd(host)).isEqualTo("v2.2.9");
            assertThat(containerdUpdates(host, "2.2")).containsExactly("omitted 2.3.7-1", "omitted 2.3.8-1");
            installContainerd(product, "2.3", 2);
            assertThat(runningContainerd(host)).isEqualTo("v2.3.8");
            installContainerd(product, "2.3.7", 3);
            assertThat(runningContainerd(host)).isEqualTo("v2.3.7");
        }
        assertThat(containerdUpdates(host, "")).containsExactly("omitted 2.3.8-1");
        assertThat(containerdUpdates(host, "2.3")).containsExactly("update " + name + " 2.3.7-1 2.3.8-1");

        var planned = name + "=2.3.8-1";
        run(host, new FetchUpdates().script(""), "UPDATES=" + planned).mustSucceed();
        assertThat(hosts.onHost(host, "containerd --version; " + holds)).contains("v2.3.7", "containerd.io");
        install(host, planned).mustSucceed();

        assertThat(runningContainerd(host)).isEqualTo("v2.3.8");
        assertThat(hosts.onHost(host, holds)).contains("containerd.io").doesNotContain("2.3.7");
        assertThat(containerdUpdates(host, "2.3")).isEmpty();
        assertThat(install(host, planned).mustSucceed().output()).doesNotContain("kubeone: changed");
    }

    @Test
    void aptRebootsNoKernelWithoutItsInitramfs() {
        var host = startWithKernel("bookworm", "initrd.img-$(uname -r)");
        UpdateSource.on(hosts, host).offer("updates", "linux-image-99", 1, "", BUILDS.formatted("initrd.img-99.0"));
        hosts.onHost(host, """
                cd /srv/updates; dpkg-deb -R linux-image-99_1.deb /tmp/kernel
                mkdir /tmp/kernel/boot; echo kernel >/tmp/kernel/boot/vmlinuz-99.0
                dpkg-deb -b /tmp/kernel linux-image-99_1.deb; apt-ftparchive packages . >Packages; apt-get -qq update
                """);

        assertBootFilesAreRequired(host, "linux-image-99=1", "/boot/initrd.img-99.0");
    }

    @Test
    void dnfRebootsNoKernelWithoutItsInitramfs(@TempDir Path directory) {
        var host = startWithKernel("dnf", "initramfs-$(uname -r).img");
        rpm(directory, "base", "kernel-core", 1, "", "");
        var script = "%posttrans\nkernel-install add 99.0 /lib/modules/99.0/vmlinuz";
        rpm(directory, "updates", "kernel-core", 2, "", script);
        publish(directory, host);
        // The plugin stands for those of GRUB and dracut.
        hosts.onHost(host, """
                rpm -i --nodeps /srv/base/noarch/*.rpm
                printf '[updates]\\nname=updates\\nbaseurl=file:///srv/updates\\ngpgcheck=0\\n' >/etc/yum.repos.d/updates.repo
                mkdir -p /lib/modules/99.0 /etc/kernel/install.d; echo kernel >/lib/modules/99.0/vmlinuz
                printf '%%s\\n' '#!/bin/sh -e' 'cp "$4" /boot/vmlinuz-$2' '%s' >/etc/kernel/install.d/20-lab.install
                chmod +x /etc/kernel/install.d/20-lab.install
                """.formatted(BUILDS.formatted("initramfs-99.0.img")));

        assertBootFilesAreRequired(host, "kernel-core.noarch=2-1", "/boot/initramfs-99.0.img");
    }

    private static void assertBootFilesAreRequired(String host, String planned, String initramfs) {
        assertThat(failure(install(host, planned))).contains("the database is locked");
        assertThat(failure(install(host, planned))).as("a retry").contains("the database is locked");
        assertThat(failure(reboot(host))).contains("kernel 99.0 cannot boot: /boot has no initramfs");

        hosts.onHost(host, "touch /var/tmp/fixed");
        install(host, planned).mustSucceed();
        hosts.onHost(host, "rm " + initramfs);
        var advice = Pattern.compile("build its boot files \\((.+)\\) or")
                .matcher(reboot(host).output());
        assertThat(advice.find()).isTrue();
        hosts.onHost(host, advice.group(1));
        assertThat(failure(reboot(host))).contains("systemd refused to reboot");
    }

    /** The host's reboot.target is masked, so that the script ends where it would reboot. */
    private static String startWithKernel(String system, String initramfs) {
        var host = start(system);
        hosts.onHost(
                host,
                "systemctl mask reboot.target; mkdir -p /var/lib/kubeone; cd /boot; echo old | tee vmlinuz-$(uname -r) "
                        + initramfs);
        return host;
    }

    private static Program.Ended reboot(String host) {
        return run(host, new RebootHost().script(""), "REQUEST=one IF_REQUIRED=true CONTROL_PLANE=false");
    }

    private static String start(String system) {
        hosts = LabHosts.with(system, 1, 0);
        return hosts.controlPlane(1);
    }

    private static void installContainerd(InProcess product, String version, int fence) {
        var manifest = product.manifest(
                hosts.manifest("updates") + "packageSources: {containerd: {version: '" + version + "'}}\n");
        var plan = product.plan(RunKind.INSTALL, manifest);
        assertThat(plan.blockers()).isEmpty();
        plan.steps()
                .filter(step -> step.name().matches("PrepareOs|ConfigureRepositories|InstallContainerd"))
                .forEach(step -> product.run(manifest, step, "run-" + fence, fence));
    }

    private static String runningContainerd(String host) {
        return hosts.onHost(host, "ctr version 2>/dev/null | awk '/^Server/ {getline; print $2}'")
                .strip();
    }

    private static List<String> containerdUpdates(String host, String line) {
        // The lab's rpm repositories have no advisories.
        return run(
                        host,
                        UpdatesReader.SCRIPT,
                        "SECURITY_ONLY=$(test -e /usr/bin/dnf && echo false || echo true) CONTAINERD_LINE=" + line)
                .mustSucceed()
                .output()
                .lines()
                .toList();
    }

    /** The host's rpm database has no shell, so each package claims to provide it. */
    private static void rpm(Path directory, String repository, String name, int version, String header, String script) {
        var spec = LabCluster.write(directory.resolve("spec"), """
                Name: %s
                Version: %d
                Release: 1
                Summary: lab
                License: Apache-2.0
                BuildArch: noarch
                Provides: /bin/sh
                %s
                %%description
                %s
                %%files
                """.formatted(name, version, header, script));
        Program.run(
                        Map.of(),
                        "rpmbuild",
                        "--quiet",
                        "-bb",
                        "-D",
                        "_topdir " + directory.resolve("work"),
                        "-D",
                        "_dbpath " + directory.resolve("work"),
                        "-D",
                        "_rpmdir " + directory.resolve(repository),
                        spec.toString())
                .mustSucceed();
    }

    private static void publish(Path directory, String host) {
        LabCluster.write(directory.resolve("updateinfo.xml"), ADVISORY);
        Program.run(
                        Map.of(),
                        "env",
                        "-C",
                        directory.toString(),
                        "sh",
                        "-ec",
                        "createrepo_c -q updates; modifyrepo_c updateinfo.xml updates/repodata; docker cp . " + host
                                + ":/srv")
                .mustSucceed();
    }

    private static List<String> list(String host, boolean securityOnly) {
        return run(host, UpdatesReader.SCRIPT, "CONTAINERD_LINE= SECURITY_ONLY=" + securityOnly)
                .mustSucceed()
                .output()
                .lines()
                .toList();
    }

    private static Program.Ended install(String host, String updates) {
        return run(host, new InstallUpdates().script(""), "UPDATES='" + updates + "'");
    }

    private static String failure(Program.Ended ended) {
        assertThat(ended.code()).as(ended.output()).isOne();
        return ended.output()
                .lines()
                .filter(line -> line.startsWith("kubeone: failed"))
                .reduce("", (earlier, last) -> last);
    }

    private static Program.Ended run(String host, Script script, String variables) {
        return hosts.tryOnHost(
                host,
                "cat >/root/script.sh <<'END OF SCRIPT'\n" + script.text() + "\nEND OF SCRIPT\n" + variables
                        + " bash /root/script.sh");
    }
}
