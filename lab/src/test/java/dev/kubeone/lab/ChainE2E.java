package dev.kubeone.lab;

import static dev.kubeone.lab.UpgradedCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** The cluster of every change: an install and an upgrade with faults, drift, a reinstalled control plane and a restore. */
@OnLabHosts.HighlyAvailable
@Chained
@Isolated("with other tests on two cores, its install takes too long")
class ChainE2E {
    private static final String NAME = "chain";
    private static final String FROM = "1.33.4";
    private static final String TO = "1.34.3";
    private static final Duration PHASE_LIMIT = Duration.ofMinutes(4);

    /** Kills dpkg repeatedly until the package is half-installed: registered, but without its files. */
    private static final String CUT_OFF = """
            install -d /etc/apt/keyrings
            curl -fsSL https://download.docker.com/linux/debian/gpg | gpg --batch --yes --dearmor -o /etc/apt/keyrings/cut.gpg
            echo 'deb [signed-by=/etc/apt/keyrings/cut.gpg] https://download.docker.com/linux/debian bookworm stable' \
              >/etc/apt/sources.list.d/cut.list
            apt-get -qq update
            state() { dpkg-query -W -f '${db:Status-Status}' containerd.io 2>/dev/null || true; }
            for _ in $(seq 20); do
              setsid apt-get -qq -y install containerd.io >/dev/null 2>&1 &
              while kill -0 $! 2>/dev/null && [ "$(state)" != half-installed ]; do :; done
              kill -9 -- -$! 2>/dev/null || true
              pkill -9 -x dpkg || true
              while pgrep -x dpkg >/dev/null; do :; done
              if [ "$(state)" = half-installed ]; then break; fi
              dpkg --configure -a && apt-get -qq -y purge containerd.io >/dev/null
            done
            rm /etc/apt/sources.list.d/cut.list
            state
            """;

    /** A kubelet left by an installation from archives, which shadows the packaged binary. */
    private static final String OLD_KUBELET = """
            printf '#!/bin/sh\\necho Kubernetes v1.29.3\\n' >/usr/local/bin/kubelet
            chmod 755 /usr/local/bin/kubelet
            """;

    /**
     * Simulates a reboot while the package was being unpacked. The repository for its version is no longer configured.
     */
    private static final String CUT_OFF_KUBECTL = """
            sed -i '/^Package: kubectl$/,/^$/s/^Status: .*/Status: hold reinstreq half-installed/' /var/lib/dpkg/status
            rm /usr/bin/kubectl
            dpkg-query -W -f '${db:Status-Eflag}' kubectl
            """;

    /**
     * Adds a SAN to the API server certificate, a custom DNS zone, and settings for the kubelets, CoreDNS and
     * kube-proxy.
     */
    private static final String CHANGE_BY_HAND = """
            export KUBECONFIG=/etc/kubernetes/admin.conf
            kubectl -n kube-system get configmap kubeadm-config -o yaml |
              sed 's/^\\( *\\)certSANs:$/&\\n\\1- admin.example.test/' | kubectl replace -f -
            kubectl -n kube-system get configmap coredns -o yaml |
              sed 's/^\\( *\\)Corefile: |$/&\\n\\1  corp.test:53 {\\n\\1      errors\\n\\1  }/' | kubectl replace -f -
            kubectl -n kube-system get configmap kubelet-config -o yaml |
              sed 's/^\\( *\\)cgroupDriver: .*/&\\n\\1maxPods: 200/' | kubectl replace -f -
            echo 'registryPullQPS: 7' >>/var/lib/kubelet/config.yaml
            kubectl -n kube-system set resources deployment coredns --limits=memory=512Mi
            kubectl -n kube-system get configmap kube-proxy -o yaml |
              sed 's/metricsBindAddress: .*/metricsBindAddress: 0.0.0.0:10249/' | kubectl replace -f -
            """;

    private static final String CHANGED = """
            export KUBECONFIG=/etc/kubernetes/admin.conf
            kubectl -n kube-system get configmap coredns -o jsonpath='{.data.Corefile}'
            kubectl -n kube-system get deployment coredns -o jsonpath='{.spec.template.spec.containers[0].resources.limits}'
            kubectl -n kube-system get configmap kube-proxy -o jsonpath='{.data}'
            """;

    /** Moves the only pod of an aggregated API to this host, so that the loss of the host always takes that API down. */
    private static final String TAKE_METRICS_SERVER = """
            set -e
            export KUBECONFIG=/etc/kubernetes/admin.conf
            kubectl cordon -l "kubernetes.io/hostname!=$(hostname)"
            kubectl -n kube-system delete pod -l k8s-app=metrics-server
            kubectl -n kube-system wait pod -l k8s-app=metrics-server --for=condition=Ready --timeout=2m
            kubectl uncordon -l "kubernetes.io/hostname!=$(hostname)"
            kubectl -n kube-system get pod -l k8s-app=metrics-server -o jsonpath='{.items[*].spec.nodeName}'
            """;

    private static final String WORKLOADS_RETURNED = "wait for the system workloads: done.*all available";

    private static LabCluster cluster;
    private static Path manifest;

    @BeforeAll
    static void hosts() {
        cluster = new LabCluster(3, 1, PlantedSecrets.ENVIRONMENT);
        new FeatureEffects(cluster).writeFiles();
    }

    @AfterAll
    static void remove() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    @Order(1)
    void theInstallSurvivesARebootANetworkCutAndKilledWorkers() {
        var secrets = new PlantedSecrets(cluster);
        secrets.watchProcesses();
        var hosts = cluster.hosts();
        writeManifest(FROM);
        assertThat(hosts.onHost(hosts.controlPlane(1), CUT_OFF)).endsWith("half-installed");
        hosts.onHost(hosts.worker(1), OLD_KUBELET);

        try (var client = cluster.startInstall(manifest)) {
            await(client, "packages on the worker", PHASE_LIMIT, () -> hosts.runsSoon(hosts.worker(1), "dpkg"));
            hosts.lab("reboot", hosts.worker(1));
            await(client, "kubeadm init", PHASE_LIMIT, () -> hosts.runsSoon(hosts.controlPlane(1), "kubeadm"));
            cluster.replaceWorker();
            hosts.lab("net", "cut", hosts.controlPlane(1), "30");
            await(client, "kubeadm join", PHASE_LIMIT, () -> hosts.runsSoon(hosts.controlPlane(2), "kubeadm"));
            cluster.replaceWorker();
            client.await(Duration.ofMinutes(8)).mustSucceed();
        }

        assertEveryHostAt(FROM);
        assertThat(hosts.onHost(hosts.worker(1), "kubelet --version")).startsWith("Kubernetes v" + FROM);
        secrets.assertNoneLeaked(NAME);
    }

    @Test
    @Order(2)
    void theFeaturesAreInEffectAndASecondRunHasNothingToDo() throws IOException {
        new FeatureEffects(cluster).assertInEffect();
        var data = new RestoredCluster(cluster, manifest);
        data.assertNothingToDo();
        // A pod without a controller would block the drain of its node.
        data.kubectl("delete pod probe --force");
        data.writeData();
    }

    private static void writeManifest(String version) {
        manifest = cluster.write(
                NAME,
                new ChangesByHand(cluster.hosts()).manifest(NAME).replace(TO, version)
                        + FeatureEffects.MANIFEST
                        + PlantedSecrets.MANIFEST);
    }

    @Test
    @Order(3)
    void theUpgradeEndsAlthoughTheWorkerIsKilledInTheMiddleOfItsSteps() {
        var hosts = cluster.hosts();
        writeManifest(TO);
        hosts.onHost(hosts.controlPlane(1), CHANGE_BY_HAND);
        assertThat(cluster.client("plan", "--upgrade", "-m", manifest.toString())
                        .output())
                .as("what an upgrade would lose, and nothing that the manifest asks for")
                .contains("not in the manifest: apiServer.certSANs: admin.example.test, kubelet.maxPods: 200; to keep")
                .containsPattern("reverts a manual change: .*registryPullQPS: 7")
                .contains("registryPullQPS: 7 [LostSettings]");
        assertThat(hosts.onHost(hosts.worker(1), CUT_OFF_KUBECTL)).isEqualTo("reinstreq");
        try (var client = cluster.startClient(
                List.of("start-upgrade", "-y", "--accept-loss", "settings", "-m", manifest.toString()))) {
            killWhenItHasBegun(client, hosts.controlPlane(1), "KubeadmUpgradeApply");
            killWhenItHasBegun(client, hosts.controlPlane(2), "KubeadmUpgradeNode");
            killWhenItHasBegun(client, hosts.controlPlane(2), "UpgradeKubelet");
            client.await(Duration.ofMinutes(12)).mustSucceed();
        }
        assertEveryHostAt(TO);
        assertThat(hosts.onHost(hosts.controlPlane(1), CHANGED))
                .as("manual changes are preserved")
                .contains("corp.test:53", "512Mi", "metricsBindAddress: 0.0.0.0:10249");
        assertThat(cluster.client("history", NAME).mustSucceed().output())
                .as("the run history, including killed workers")
                .contains(
                        ": kubeadm upgrade apply done",
                        ": upgrade the kubelet done",
                        "previous failure: the worker stopped");

        var again =
                cluster.client("start-upgrade", "-y", "-m", manifest.toString()).mustSucceed();
        assertThat(again.output()).contains("othing to do");
    }

    @Test
    @Order(4)
    void tenManualChangesAreFoundAndRepaired() {
        var changes = new ChangesByHand(cluster.hosts());
        changes.make();

        var found = cluster.client("drift", NAME);
        assertThat(found.code()).as(found.output()).isEqualTo(25);
        assertThat(found.output()).contains(changes.sentences());

        try (var probe = new ApiProbe(cluster.hosts(), 2)) {
            cluster.client("reconcile", "-y", "-m", manifest.toString()).mustSucceed();
            System.out.println(probe.bad().size() + " of " + probe.sent()
                    + " requests failed or were slow while ten changes were repaired");
            probe.assertNoneBad();
        }

        cluster.client("drift", NAME).mustSucceed();
        assertThat(changes.taints()).contains("by-hand=yes", "example.test/rack=a1");
        assertThat(cluster.nodes()).allMatch(node -> node.endsWith(" Ready"));
    }

    @Test
    @Order(5)
    void theFirstControlPlaneIsReinstalled() {
        var hosts = cluster.hosts();
        var first = hosts.controlPlane(1);
        var changing = new ChangingCluster(cluster, NAME, hosts.manifest(NAME), "");
        assertThat(hosts.onHost(first, TAKE_METRICS_SERVER)).endsWith(first);
        changing.reinstall(first);
        writeManifest(TO);
        var data = new RestoredCluster(cluster, manifest);

        assertThat(data.client("apply", "-y").mustSucceed().output())
                .contains("remove etcd member " + first)
                .containsPattern(WORKLOADS_RETURNED);

        assertThat(changing.members(first))
                .containsExactlyInAnyOrder(first, hosts.controlPlane(2), hosts.controlPlane(3));
        data.assertData(first);
    }

    @Test
    @Order(6)
    void aBackupIsRestoredInPlace() {
        var data = new RestoredCluster(cluster, manifest);

        data.client("backup", "create").mustSucceed();
        data.diverge();

        assertThat(data.client("restore", "-y", "latest").mustSucceed().output())
                .containsPattern(WORKLOADS_RETURNED);

        data.assertRestored();
    }

    private static void assertEveryHostAt(String version) {
        var hosts = cluster.hosts();
        UpgradedCluster.assertEveryHostAt(
                cluster,
                version,
                List.of(hosts.controlPlane(1), hosts.controlPlane(2), hosts.controlPlane(3)),
                List.of(hosts.worker(1)));
    }

    private static void killWhenItHasBegun(Program client, String host, String step) {
        UpgradedCluster.awaitStep(cluster.hosts(), client, host, step);
        cluster.replaceWorker();
    }
}
