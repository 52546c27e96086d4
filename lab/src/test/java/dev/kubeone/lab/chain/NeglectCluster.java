package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.LabCluster;
import dev.kubeone.lab.PlainCluster;
import java.util.stream.Stream;

/** Builds a cluster of Kubernetes 1.30 by hand, and switches it on after its certificates have expired. */
final class NeglectCluster extends Scenario {
    /** The offset of the address that the second control plane's kubelet has. */
    static final int SECOND_ADDRESS = 8;

    private static final String KUBEADM = """
            cat >/root/kubeadm.yaml <<END
            apiVersion: kubeadm.k8s.io/v1beta3
            kind: ClusterConfiguration
            kubernetesVersion: v%s
            controlPlaneEndpoint: %s:6443
            networking: {podSubnet: 10.244.0.0/16}
            featureGates: {EtcdLearnerMode: true}
            etcd: {local: {extraArgs: {experimental-warning-apply-duration: 500ms}}}
            apiServer:
              certSANs: [api.shop.example]
              extraArgs: {event-ttl: 3h, feature-gates: ValidatingAdmissionPolicy=true}
            END
            """;

    /** The mirror has no repository of 1.28. */
    private static final String EVERY_NODE = """
            echo KUBELET_EXTRA_ARGS=--max-pods=250 >/etc/default/kubelet
            echo 'deb https://pkgs.k8s.io/core:/stable:/v1.28/deb/ /' >/etc/apt/sources.list.d/k8s-old.list
            """;

    private static final String FROM_ARCHIVE = """
            set -e
            cp /usr/bin/{containerd,containerd-shim-runc-v2,ctr} /usr/local/bin
            cp /usr/bin/runc /usr/sbin
            sed s,/usr/bin/containerd,/usr/local/bin/containerd, /usr/lib/systemd/system/containerd.service >/etc/systemd/system/containerd.service
            cp -a /etc/containerd /root
            dpkg --purge containerd.io
            cp -a /root/containerd /etc
            systemctl reenable containerd
            """;

    private static final String NODE_ADDRESS = """
            set -e
            printf '%%s\\n' '[Unit]' Before=kubelet.service '[Service]' Type=oneshot 'ExecStart=ip address replace %1$s/24 dev eth0' \\
              '[Install]' WantedBy=multi-user.target >/etc/systemd/system/second-address.service
            systemctl enable --now second-address
            echo 'KUBELET_EXTRA_ARGS="--max-pods=250 --node-ip=%1$s"' >/etc/default/kubelet
            systemctl restart kubelet
            """;

    /** A copy under another name replaces kube-proxy, and kubeadm's ConfigMap remains. */
    private static final String OBJECTS = """
            set -eo pipefail
            export KUBECONFIG=/etc/kubernetes/admin.conf
            kubectl taint nodes -l node-role.kubernetes.io/control-plane node-role.kubernetes.io/control-plane-
            kubectl taint node %1$s only=db:NoSchedule
            kubectl label node %1$s disk=ssd
            kubectl -n kube-system get daemonset kube-proxy -o json | jq '{apiVersion, kind, spec, metadata: {name: "service-proxy"}}
              | (.spec.selector.matchLabels, .spec.template.metadata.labels) = {app: "service-proxy"}' >/root/proxy.json
            kubectl -n kube-system delete daemonset kube-proxy --cascade=foreground
            kubectl -n kube-system create -f /root/proxy.json
            kubectl delete deployment,service web
            """;

    private static final String JUMP_USER = """
            set -e
            useradd -m -p '*' jump
            mv ~op/.ssh ~jump
            chown -R jump: ~jump
            """;

    @Override
    void run() {
        var worker = hosts.worker(1);
        cluster.workers.remove(hosts.worker(2));
        LabCluster.write(file("jump-host"), cluster.addressOf(hosts.worker(2)));
        hosts.onHost(hosts.worker(2), JUMP_USER);
        onFirst(KUBEADM.formatted(RescueE2E.OLD, cluster.address(0)));
        new PlainCluster(hosts, 3).run("install", RescueE2E.OLD);
        Stream.concat(cluster.controlPlanes.stream(), Stream.of(worker))
                .forEach(host -> hosts.onHost(host, EVERY_NODE));
        hosts.onHost(controlPlane(2), NODE_ADDRESS.formatted(cluster.address(SECOND_ADDRESS)));
        onFirst(OBJECTS.formatted(worker));
        new OrderDatabase(this).deploy();
        kubectl("wait node/" + controlPlane(2) + " '--for=jsonpath={.status.addresses[0].address}="
                + cluster.address(SECOND_ADDRESS) + "'");
        Stream.of(controlPlane(1), worker).forEach(host -> hosts.onHost(host, FROM_ARCHIVE));
        ExpiredCertificates.plant(hosts, cluster.controlPlanes, cluster.workers);
        assertThat(client("apply", "--adopt", "-y").mustExit(BLOCKED).output()).contains("certificates renew");
    }

    @Override
    boolean endsHealthy() {
        return false;
    }
}
