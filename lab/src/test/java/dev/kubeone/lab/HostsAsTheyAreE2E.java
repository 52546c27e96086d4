package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.model.plan.Finding;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests hosts with pre-existing configuration behind a slow load balancer. The plan reports that configuration, the
 * install preserves it, and the reset restores the original state. See docs/guides/existing-hosts.md.
 */
@OnLabHosts
@Chained
@Tag(Tier.HOSTS)
class HostsAsTheyAreE2E {
    private static final String DOCKER = "/etc/apt/sources.list.d/docker.list";

    /** Configuration that third-party instructions, machine images and compliance tools typically leave on a host. */
    private static final String LIFE = """
            set -e
            install -d /etc/apt/keyrings /etc/cni/net.d
            curl -fsSL https://download.docker.com/linux/debian/gpg -o /etc/apt/keyrings/docker.asc
            echo "deb [arch=$(dpkg --print-architecture) signed-by=/etc/apt/keyrings/docker.asc] \
            https://download.docker.com/linux/debian bookworm stable" >/etc/apt/sources.list.d/docker.list
            echo 'deb https://download.docker.com/nosuch bookworm main' >/etc/apt/sources.list.d/dead.list
            echo '{"cniVersion": "1.0.0", "name": "old", "plugins": [{"type": "bridge"}]}' >/etc/cni/net.d/00-old.conflist
            echo 'net.ipv4.ip_forward=0' >/etc/sysctl.d/zz-cis.conf
            printf '#!/bin/sh\\nexit 9\\n' >/usr/local/bin/k3s
            chmod 755 /usr/local/bin/k3s
            for name in ctr crictl kubectl; do ln -s k3s "/usr/local/bin/$name"; done
            install -d /etc/containerd /etc/kubernetes/manifests /etc/systemd/system/containerd.service.d
            printf '[Service]\\nLimitMEMLOCK=65536\\n' >/etc/systemd/system/containerd.service.d/limits.conf
            echo '{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "vip", "namespace": "kube-system"},
              "spec": {"hostNetwork": true, "containers": [{"name": "vip", "image": "registry.k8s.io/pause:3.10.1"}]}}' \
              >/etc/kubernetes/manifests/vip.yaml
            echo 'oom_score = -999' >/etc/containerd/config.toml
            echo 'KUBELET_EXTRA_ARGS=--v=1' >/etc/default/kubelet
            """;

    /** Locks the apt lists, as apt-get update does on the first boot of a cloud image. */
    private static final String SOMEBODY_USES_APT = """
            systemd-run -q --unit somebody perl -MFcntl -e '
              open(my $lists, ">", "/var/lib/apt/lists/lock") or die;
              my $whole = pack("s s x4 q q i x4", F_WRLCK, 0, 0, 0, 0);
              fcntl($lists, F_SETLK, $whole) or die;
              sleep'
            """;

    /** Prints a summary of all user-managed state for comparison. */
    private static final String THEIRS = """
            cd /; sha256sum /etc/apt/sources.list.d/* /etc/apt/keyrings/* /etc/cni/net.d/* /etc/sysctl.d/* /etc/default/kubelet \
              /etc/containerd/config.toml /etc/kubernetes/manifests/* /etc/systemd/system/containerd.service.d/*
            systemctl list-unit-files --state=masked --no-legend
            ls /usr/local/bin/* | xargs readlink -f
            """;

    private static LabHosts lab;
    private static InProcess process;
    private static KubeOneCluster manifest;
    private static String first;
    private static String before;
    private static long fence;

    @BeforeAll
    static void hosts() throws IOException {
        var folder = Files.createDirectories(Checkout.outputs().resolve("hosts-as-they-are"));
        lab = new LabHosts(1, 1);
        process = new InProcess("theirs", folder);
        manifest = process.manifest(lab.manifest("theirs"));
        first = lab.controlPlane(1);
        balancer(600);
        lab.onHost(first, LIFE);
        before = lab.onHost(first, THEIRS);
    }

    /** @param checks the number of successful health checks, one per second, required before a backend is used */
    private static void balancer(int checks) {
        var environment = new HashMap<>(Map.of("LAB_BALANCER_RISE", Integer.toString(checks)));
        environment.putAll(lab.environment());
        Program.run(
                        environment,
                        Checkout.LAB.toString(),
                        "lb",
                        LabHosts.PREFIX + "lb",
                        manifest.apiEndpoint().host(),
                        manifest.leader().publicAddress())
                .mustSucceed();
    }

    @AfterAll
    static void remove() {
        if (process != null) {
            process.close();
        }
        if (lab != null) {
            lab.close();
        }
    }

    @Test
    @Order(1)
    void thePlanShowsExistingStateBeforeAnyChange() {
        lab.onHost(first, "echo 'KUBELET_EXTRA_ARGS=--container-runtime=remote' >/etc/default/kubelet");
        var refused = process.plan(RunKind.INSTALL, manifest);
        lab.onHost(first, "echo 'KUBELET_EXTRA_ARGS=--v=1' >/etc/default/kubelet");
        assertThat(refused.blockers())
                .extracting(Blocker::sentence)
                .singleElement()
                .satisfies(why -> assertThat(why)
                        .contains("/etc/default/kubelet sets the kubelet flag --container-runtime=remote"));

        var plan = process.plan(RunKind.INSTALL, manifest);

        assertThat(plan.blockers()).isEmpty();
        assertThat(String.join("\n", plan.warnings()))
                .contains("/etc/containerd/config.toml is user-managed and is replaced until a reset")
                .contains("/etc/cni/net.d/00-old.conflist already configures a pod network")
                .contains("vip.yaml is a user-managed static pod")
                .contains("limits.conf sets LimitMEMLOCK and remains in effect")
                .contains("/etc/sysctl.d/zz-cis.conf sets net.ipv4.ip_forward to 0")
                .contains("/etc/default/kubelet passes --v=1 to the kubelet; it is left unchanged");
        assertThat(step(plan, first + "/ConfigureRepositories").reason())
                .contains("using the pre-existing " + DOCKER + " instead of");
        assertThat(lab.onHost(first, THEIRS)).isEqualTo(before);
    }

    @Test
    @Order(2)
    void theClusterComesUpAllTheSame() {
        lab.onHost(first, SOMEBODY_USES_APT);

        var install = CompletableFuture.runAsync(
                () -> run(process.plan(RunKind.INSTALL, manifest)), work -> new Thread(work).start());

        awaitWaiting(install, "/var/lib/apt/lists/lock");
        lab.onHost(first, "systemctl stop somebody");
        awaitWaiting(install, manifest.apiEndpoint().host() + ":6443 to forward to");
        balancer(1);
        install.join();
        assertThat(process.plan(RunKind.INSTALL, manifest).steps().filter(step -> !step.gate()))
                .isEmpty();
        assertThat(lab.onHost(first, "apt-get -qq indextargets --format '$(SITE)' && sysctl -n net.ipv4.ip_forward"))
                .endsWith("1\n");
    }

    @Test
    @Order(3)
    void unmanagedTaintsStayAndADeletedNodeRejoinsWithItsRole() {
        kubectl("taint node " + lab.worker(1) + " maintenance=disk:NoSchedule");
        kubectl("delete node " + first);
        kubectl("delete clusterrolebinding kubeadm:node-autoapprove-certificate-rotation system:coredns");

        run(process.plan(
                RunKind.APPLY, manifest, RunOptions.NONE.withFix(EnumSet.of(DriftKind.labels, DriftKind.addons))));

        kubectl("get clusterrolebinding kubeadm:node-autoapprove-certificate-rotation system:coredns");
        assertThat(lab.onHost(first, "set -o pipefail; kubeadm token list | awk '{print $2}'"))
                .as("join tokens that hold for hours")
                .doesNotContainPattern("[0-9]h");

        assertThat(kubectl("get node " + first + " --show-labels"))
                .contains("node-role.kubernetes.io/control-plane=")
                .contains("node.kubernetes.io/exclude-from-external-load-balancers=");
        assertThat(kubectl("get node " + lab.worker(1) + " -o jsonpath='{.spec.taints[*].key}'"))
                .contains("maintenance");
    }

    /** Corrupts files the way a power failure during a write does. */
    @Test
    @Order(4)
    void aKubeletThatCannotStartIsFoundWithItsReasonAndItsLostCertificateIsRenewed() {
        var worker = lab.worker(1);
        lab.onHost(worker, "head -c 60 /dev/zero >/var/lib/kubelet/cpu_manager_state; systemctl restart kubelet");
        Awaitility.await("the reason")
                .atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(found())
                        .anyMatch(what -> what.contains("the kubelet is not running")
                                && what.contains("delete the CPU manager checkpoint file")));

        lab.onHost(worker, """
                rm /var/lib/kubelet/cpu_manager_state
                : >"$(readlink -f /var/lib/kubelet/pki/kubelet-client-current.pem)"
                systemctl restart kubelet
                """);
        assertThat(found()).anyMatch(what -> what.contains("has expired or is missing"));
        run(process.plan(RunKind.APPLY, manifest, RunOptions.NONE.withFix(EnumSet.of(DriftKind.certificates))));

        assertThat(found()).noneMatch(what -> what.contains("kubelet"));
        kubectl("wait --for=condition=Ready --timeout=60s node " + worker);
    }

    private static void awaitWaiting(CompletableFuture<Void> install, String what) {
        Awaitility.await("a step that waits for " + what)
                .atMost(Duration.ofMinutes(5))
                .failFast(() -> {
                    assertThat(install).isNotDone();
                })
                .until(() -> process.said().stream().anyMatch(line -> line.contains("waiting") && line.contains(what)));
    }

    private static List<String> found() {
        return process.plan(RunKind.RECONCILE, manifest).findings().stream()
                .map(Finding::what)
                .toList();
    }

    @Test
    @Order(5)
    void afterAResetEverythingOfTheOperatorsIsAsBefore() {
        run(process.plan(RunKind.RESET, manifest, RunOptions.of(new RunKind.ResetOptions(true, false))));

        assertThat(lab.onHost(first, THEIRS)).isEqualTo(before);
    }

    private static void run(Plan plan) {
        assertThat(plan.blockers()).isEmpty();
        fence++;
        plan.steps().forEach(step -> process.run(manifest, step, "run-" + fence, fence));
    }

    private static PlannedStep step(Plan plan, String id) {
        return plan.steps().filter(step -> step.id().equals(id)).findFirst().orElseThrow();
    }

    private static String kubectl(String arguments) {
        return lab.onHost(first, "kubectl --kubeconfig /etc/kubernetes/admin.conf " + arguments);
    }
}
