package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.LabCluster;
import dev.kubeone.lab.UpgradedCluster;
import java.util.List;
import java.util.Map;

/**
 * Installs with a worker node that has its own configuration and a locked apt, behind a slow load balancer and a proxy. The plan
 * reports that configuration. See docs/guides/existing-hosts.md.
 */
final class InstallOnUsedHost extends Scenario {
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
    static final String THEIRS = """
            cd /; sha256sum /etc/apt/sources.list.d/* /etc/apt/keyrings/* /etc/cni/net.d/* /etc/sysctl.d/* /etc/default/kubelet \
              /etc/containerd/config.toml /etc/kubernetes/manifests/* /etc/systemd/system/containerd.service.d/*
            systemctl list-unit-files --state=masked --no-legend
            ls /usr/local/bin/* | xargs readlink -f
            """;

    @Override
    void run() {
        var used = hosts.worker(1);
        cluster.workers.retainAll(List.of(used));
        cluster.version(Chain.CURRENT);
        cluster.change(ReplaceOwnEncryptionKey.keys("a", "b"));
        cluster.change(ChangeSettings.INITIAL + "packageSources: {containerd: {version: 2.3.7}}");
        var proxy = new LabProxy(lab, cluster, ChangeProxy.PORT);
        proxy.start(ChangeProxy.PASSWORD);
        proxy.use("a typo");
        hosts.onHost(used, LIFE + "echo 'KUBELET_EXTRA_ARGS=--container-runtime=remote' >/etc/default/kubelet");
        assertThat(client("plan").mustExit(BLOCKED).output())
                .contains(
                        "/etc/default/kubelet sets the kubelet flag --container-runtime=remote",
                        "/etc/cni/net.d/00-old.conflist already configures a pod network",
                        "correct the values of proxy.username and proxy.password");
        proxy.use(ChangeProxy.PASSWORD);
        hosts.onHost(
                used,
                "echo 'KUBELET_EXTRA_ARGS=--v=1' >/etc/default/kubelet; mv /etc/cni/net.d/00-old.conflist{,.off}\n"
                        + SOMEBODY_USES_APT);
        LabCluster.write(file("theirs.txt"), hosts.onHost(used, THEIRS));
        balancer(600);

        try (var client = start("apply", "-y")) {
            UpgradedCluster.await(
                    client,
                    "the wait for the load balancer",
                    () -> client.text().contains("waiting for " + cluster.address(0) + ":6443 to forward to"));
            assertThat(lab.client("status", cluster.name(), "-o", "json").output())
                    .containsPattern("waiting .*/var/lib/apt/lists/lock");
            hosts.onHost(used, "systemctl stop somebody");
            balancer(1);
            assertThat(finish(client).mustSucceed().output())
                    .contains(
                            "/etc/containerd/config.toml is user-managed and is replaced until a reset",
                            "vip.yaml is a user-managed static pod",
                            "limits.conf sets LimitMEMLOCK and remains in effect",
                            "/etc/sysctl.d/zz-cis.conf sets net.ipv4.ip_forward to 0",
                            "/etc/default/kubelet passes --v=1 to the kubelet; it is left unchanged",
                            "using the pre-existing /etc/apt/sources.list.d/docker.list instead of");
        }
        assertThat(lab.history(cluster.name()) + lab.workerOutput()).doesNotContain("planted-token");
    }

    /** @param checks the number of successful health checks, one per second, required before a backend is used */
    private void balancer(int checks) {
        hosts.lab(
                Map.of("LAB_BALANCER_RISE", Integer.toString(checks)),
                "lb",
                controlPlane(1).replace("cp-1", "lb"),
                cluster.address(0),
                cluster.address(1));
    }
}
