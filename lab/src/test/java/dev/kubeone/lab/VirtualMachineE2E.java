package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.testing.Tier;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Tests what containers cannot show: cgroup v2, modules, AppArmor, swap, a power cut and a patch with a reboot. Emulation
 * can start pods more slowly than the product waits for them, so the machine gets only the pod network, kube-proxy and
 * the probe pods.
 */
@OnLabHosts
@Isolated("emulation needs both cores")
@Tag(Tier.RELEASE)
class VirtualMachineE2E {
    private static final String VM = LabHosts.PREFIX + "vm";

    private static final String TAINT = "{key: example.test/emulated, effect: NoSchedule}";

    private LabCluster lab;
    private ChangingCluster cluster;

    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void itJoinsDespiteAPowerCutAndHasNoDriftAfterAPatch() {
        try (var started = new LabCluster(1, 0, Map.of())) {
            lab = started;
            cluster = new ChangingCluster(lab, "emulated", lab.hosts().manifest("emulated"), "");
            cluster.controlPlanes.addAll(lab.hosts().names());
            cluster.change(
                    "features: {coreDNS: {replicas: 1}, nodeLocalDNS: {deploy: false}, metricsServer: {enable: false}}");
            cluster.apply().mustSucceed();
            var entry = lab.hosts().lab("vm", "up", VM, cluster.address(2));
            cluster.settings("staticWorkers:\n  hosts:\n" + entry.replace("{", "{taints: [" + TAINT + "], "));
            assertThat(onVm("cat /proc/swaps /proc/modules"))
                    .contains("/dev/vdb")
                    .doesNotContain("br_netfilter");

            joinWithAPowerCut();
            patch();

            assertThat(onVm("cat /proc/swaps /proc/modules"))
                    .doesNotContain("/dev/vdb")
                    .contains("br_netfilter", "overlay");
            assertThat(onVm("cat /proc/$(pgrep -x flanneld)/{cgroup,attr/current}"))
                    .contains("0::/kubepods.slice/", "cri-containerd.apparmor.d (enforce)");
            var drift = lab.client("drift", "emulated").mustSucceed();
            System.out.println("drift: " + drift.took().toSeconds() + " s");
        }
    }

    /** The join starts as soon as the kubelet's files are written. */
    private void joinWithAPowerCut() {
        var steps = new StepStarts(lab);
        try (var client = lab.startApply(cluster.manifest())) {
            UpgradedCluster.await(
                    client,
                    "the join",
                    Duration.ofMinutes(20),
                    () -> steps.next().contains("JoinWorker"));
            lab.hosts().lab("vm", "kill", VM);
            lab.hosts().lab("vm", "start", VM);
            var joined = client.await(Duration.ofMinutes(20)).mustSucceed();
            System.out.println("join: " + joined.took().toSeconds() + " s");
        }
        assertThat(lab.client("history", "emulated").output()).contains(VM + ": check the pod network done");
    }

    private void patch() {
        var containers = "get pods -A --field-selector spec.nodeName=" + VM
                + " -o 'jsonpath={range .items[*].status.containerStatuses[*]}{.containerID} {.ready}{\"\\n\"}{end}'";
        var before = cluster.kubectl(containers).lines().toList();
        var source = new UpdateSource(line -> onVm("bash -c '" + line.replace("'", "'\\''") + "'"));
        source.installed("libexample").offer("libexample", 2);
        var bootId = onVm("cat /proc/sys/kernel/random/boot_id");

        try (var client = lab.startClient(
                List.of("patch", "-y", "--hosts", VM, "-m", cluster.manifest().toString()))) {
            System.out.println(
                    client.await(Duration.ofMinutes(20)).mustSucceed().output());
        }

        assertThat(source.version("libexample")).isEqualTo("2");
        assertThat(onVm("cat /proc/sys/kernel/random/boot_id")).isNotEqualTo(bootId);
        Awaitility.await("the pods to restart")
                .atMost(Duration.ofMinutes(10))
                .pollInterval(Duration.ofSeconds(5))
                .untilAsserted(() -> assertThat(cluster.kubectl(containers).lines())
                        .doesNotContainAnyElementsOf(before)
                        .allMatch(container -> container.endsWith(" true")));
        new HostFaults(lab.hosts()).awaitRecovery(lab.hosts().controlPlane(1));
    }

    private String onVm(String command) {
        return lab.hosts().lab("vm", "ssh", VM, "sudo " + command);
    }
}
