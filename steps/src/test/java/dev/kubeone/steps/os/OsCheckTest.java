package dev.kubeone.steps.os;

import static dev.kubeone.steps.os.OsCheck.OS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.facts.CheckFact;
import dev.kubeone.steps.Example;
import dev.kubeone.steps.apiserver.Featured;
import dev.kubeone.steps.check.ScratchHost;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OsCheckTest {
    private ScratchHost host;

    @BeforeEach
    void host(@TempDir Path root) {
        host = new ScratchHost(root);
    }

    @Test
    void swapSettingsAndSelinuxAreFound() {
        host.command("getenforce", "echo Enforcing")
                .command("modprobe", "true")
                .file("/proc/swaps", "Filename Type\n/dev/zram0 partition\n")
                .file("/etc/systemd/system/multi-user.target.wants/zramswap.service", "")
                .file("/etc/sysctl.d/cis.conf", "net.ipv4.ip_forward = 0\n");

        var facts = host.observe(OS);

        assertThat(facts.swap()).containsExactly(new OsCheck.Swap("/dev/zram0", "zramswap.service"));
        assertThat(facts.sysctls())
                .containsExactly(new OsCheck.Sysctl("/etc/sysctl.d/cis.conf", "net.ipv4.ip_forward=0"));
        assertThat(facts.selinuxEnforcing()).isTrue();
        assertThat(facts.missingModules()).isEmpty();
    }

    @Test
    void aMissingModuleAndTheJobOfAnotherRunBlock() {
        host.file("/run/systemd/transient/kubeone-1.service", "")
                .file("/var/lib/kubeone/jobs/1/name", "PrepareOs")
                .file("/var/lib/kubeone/jobs/1/started", "60000");

        assertThat(host.observe(OS).otherJobs()).containsExactly(new OsCheck.Job("PrepareOs", "00:01:00Z"));
        assertThat(host.messages())
                .anyMatch(text -> text.startsWith("NoOtherRun: "))
                .anyMatch(text -> text.startsWith("KernelModules: "));
    }

    @Test
    void onlyAnAmd64ProcessorCanLackFlags() {
        host.file("/proc/cpuinfo", "flags\t\t: fpu pni cx16 lahf_lm\n");
        assertThat(host.observe(OS).missingCpuFlags()).containsExactly("popcnt", "sse4_1", "sse4_2", "ssse3");

        host.file("/proc/cpuinfo", "Features\t: fp asimd\n");
        assertThat(host.observe(OS).missingCpuFlags()).isEmpty();
    }

    @Test
    void missingProgramsAndNetworkManagerAreFound() {
        var facts = host.command("NetworkManager", "true")
                .input("PROGRAMS", "bash no-such-program")
                .observe(OS);

        assertThat(facts.missingPrograms()).containsExactly("no-such-program");
        assertThat(facts.networkManager()).isTrue();
    }

    @Test
    void needrestartSparesJobsAndTheEndpoint() {
        assertThat(host.observe(OS).needrestart()).isFalse();
        assertThat(host.file("/etc/needrestart/needrestart.conf", "")
                        .observe(OS)
                        .needrestart())
                .isTrue();

        var manifest = Example.manifest();
        var view = Example.wanted(
                manifest,
                Example.facts(
                        manifest,
                        facts -> facts.toBuilder()
                                .checks(List.of(CheckFact.of("os.needrestart")))
                                .build()));
        assertThat(new PrepareOs()
                        .needed(view, view.hosts().get(0))
                        .orElseThrow()
                        .inputs()
                        .get("NEEDRESTART_CONF"))
                .endsWith("$nrconf{override_rc}{qr(^(kubeone-|api-endpoint-))} = 0;\n");
    }

    @Test
    void anAdvertisedDefaultRouteOutlastsIpv6Forwarding() {
        host.command("ip", "[ $8 = eth1 ] || echo default via fe80::1")
                .file("/proc/sys/net/ipv6/conf/eth0.7/accept_ra", "1")
                .file("/proc/sys/net/ipv6/conf/eth1/accept_ra", "1")
                .file("/proc/sys/net/ipv6/conf/eth2/accept_ra", "0")
                .file("/proc/sys/net/ipv6/conf/veth1/accept_ra", "1");
        assertThat(host.observe(OS).advertised()).containsExactly("eth0.7");

        var manifest = Featured.manifest();
        var view = Example.wanted(
                manifest,
                Example.facts(
                        manifest,
                        facts -> facts.toBuilder()
                                .checks(List.of(CheckFact.of("os.advertised", "eth0.7")))
                                .build()));

        assertThat(HostFiles.sysctl(manifest, view.hosts().get(0)))
                .containsSubsequence("\nnet/ipv6/conf/eth0.7/accept_ra = 2\n", "net.ipv6.conf.all.forwarding = 1");
        assertThat(HostFiles.sysctl(Example.manifest(), view.hosts().get(0))).doesNotContain("accept_ra");
    }
}
