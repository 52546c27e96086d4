package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.Program;
import dev.kubeone.lab.UpgradedCluster;
import java.util.stream.Stream;

/** One run upgrades the cluster by four minor releases and replaces containerd, while its worker is killed twice. */
final class UpgradeOldRelease extends Scenario {
    static final String TARGET = "1.34.3";

    @Override
    void run() {
        // The mirror has no other patch version of 1.33.
        cluster.change("{versions: {kubernetes: " + TARGET + "}, upgrade: {through: [1.33.4]}}");
        assertThat(shown(BLOCKED, "start-upgrade", "-y"))
                .contains("/usr/local/bin/containerd", "containerRuntimes: replace");
        cluster.change("hostPolicy: {containerRuntimes: replace}");
        invariants.begin();
        availability.begin();

        assertRejected("kube-apiserver 1.32.3 rejects", "ValidatingAdmissionPolicy");
        cluster.change("controlPlaneComponents: {apiServer: {featureGates: null}}");
        assertRejected("kubeadm 1.33.4 rejects", "EtcdLearnerMode");
        cluster.change("kubeadm: null");

        try (var client = start("start-upgrade", "-y", "--accept-loss", "settings")) {
            killWorkerAt(client, controlPlane(2), "KubeadmUpgradeNode");
            killWorkerAt(client, controlPlane(1), "InstallContainerd");
            var output = finish(client).mustSucceed().output();
            System.out.println(output);
            UpgradedCluster.assertDrained(cluster, output, 2);
        }

        UpgradedCluster.assertEveryHostAt(lab, TARGET, cluster.controlPlanes, cluster.workers);
        Stream.concat(cluster.controlPlanes.stream(), cluster.workers.stream()).forEach(this::assertMigrated);
        onFirst(
                "test -x /var/lib/kubeone/aside/usr/local/bin/containerd && pgrep -f 'kube-apiserver.*--event-tt[l]=3h'");
        assertThat(kubectl("-n kube-system get daemonsets -o name"))
                .contains("service-proxy")
                .doesNotContain("kube-proxy");
        assertThat(kubectl("get nodes -l disk=ssd -o jsonpath={..taints[*].key}"))
                .isEqualTo("only");
        assertThat(kubectl("get nodes -o wide")).contains(cluster.address(NeglectCluster.SECOND_ADDRESS));
        new OrderDatabase(this).assertIntact();
    }

    /** A setting that a later release rejects stops the run before the first release is installed. */
    private void assertRejected(String... message) {
        assertThat(shown(PARKED, "start-upgrade", "-y", "--accept-loss", "settings"))
                .contains(message);
        cancel();
        assertThat(onFirst("kubeadm version -o short")).contains(RescueE2E.OLD);
    }

    private void killWorkerAt(Program client, String host, String step) {
        UpgradedCluster.awaitStep(hosts, client, host, step);
        lab.killWorker();
        lab.startWorker();
    }

    /** The request for the kubelet's settings also needs its serving certificate. */
    private void assertMigrated(String host) {
        assertThat(kubectl("get node " + host + " -o jsonpath={..containerRuntimeVersion}"))
                .startsWith("containerd://2.3.");
        assertThat(kubectl("get --raw /api/v1/nodes/" + host + "/proxy/configz"))
                .contains("\"maxPods\":250");
        assertThat(hosts.onHost(host, "ls /var/lib/kubeone/aside/etc/apt/sources.list.d")
                        .lines())
                .containsExactly("k8s-old.list", "kubernetes.list");
        assertThat(hosts.onHost(host, "pgrep -x kube-proxy").lines())
                .as("containerd has abandoned no container on " + host)
                .hasSize(1);
        hosts.onHost(host, "apt-get -qq -o APT::Update::Error-Mode=any update");
    }
}
