package dev.kubeone.lab;

import java.util.List;

/** Ten manual changes to a running cluster, and the drift message expected for each. */
final class ChangesByHand {
    private final LabHosts hosts;
    private final String first;
    private final String second;
    private final String third;
    private final String worker;

    ChangesByHand(LabHosts hosts) {
        this.hosts = hosts;
        first = hosts.controlPlane(1);
        second = hosts.controlPlane(2);
        third = hosts.controlPlane(3);
        worker = hosts.worker(1);
    }

    /** Returns the hosts' manifest with the label and the taint that {@link #make} changes. */
    String manifest(String cluster) {
        var name = "      hostname: " + worker + "\n";
        return hosts.manifest(cluster).replace(name, name + """
                      labels: {rack: a1, zone: usual}
                      taints: [{key: example.test/rack, value: a1, effect: PreferNoSchedule}]
                """);
    }

    void make() {
        hosts.onHost(first, "echo '# by hand' >>/etc/containerd/config.toml");
        hosts.onHost(second, "chmod 644 /etc/kubernetes/admin.conf");
        hosts.onHost(second, """
                sed s/v1.34/v1.33/ /etc/apt/sources.list.d/kubeone-kubernetes.list >/etc/apt/sources.list.d/older.list
                apt-get -qq update
                apt-get -qq -y --allow-downgrades --allow-change-held-packages install 'kubectl=1.33.4-*' 2>&1
                rm /etc/apt/sources.list.d/older.list
                apt-get -qq update
                apt-mark -qq hold kubectl
                """);
        hosts.onHost(worker, "sysctl -qw net.ipv4.ip_forward=0");
        hosts.onHost(worker, "apt-mark -qq unhold kubelet");
        hosts.onHost(worker, """
                mkdir -p /etc/systemd/system/kubelet.service.d
                printf '[Service]\\nNice=5\\n' >/etc/systemd/system/kubelet.service.d/99-by-hand.conf
                systemctl daemon-reload
                """);
        kubectl("label node " + worker + " --overwrite rack=b2");
        kubectl("taint node " + worker + " example.test/rack-");
        // This taint is not in the manifest, so it must not be removed.
        kubectl("taint node " + worker + " by-hand=yes:PreferNoSchedule");
        kubectl("-n kube-system set image deployment/metrics-server metrics-server=example.test/metrics-server:v0");
        hosts.onHost(
                third, "sed -i '/^ *- kube-apiserver$/a\\    - --v=3' /etc/kubernetes/manifests/kube-apiserver.yaml");
    }

    /** Returns the expected messages, in no particular order. */
    List<String> sentences() {
        return List.of(
                first + ": /etc/containerd/config.toml differs",
                "~ mode of /etc/kubernetes/admin.conf: 644 → 600",
                "~ kubectl: 1.33.4 → 1.34.3",
                third + ": \"- --v=3\" in /etc/kubernetes/manifests/kube-apiserver.yaml should not be there",
                "~ net.ipv4.ip_forward: 0 → 1",
                worker + ": packages not held at their version: kubelet",
                worker + ": /etc/systemd/system/kubelet.service.d/99-by-hand.conf should not be there",
                "~ label rack: b2 → a1",
                worker + ": taint example.test/rack:PreferNoSchedule is missing",
                "~ Deployment kube-system/metrics-server: spec.template.spec.containers[0].image:"
                        + " example.test/metrics-server:v0, set by kubectl-set → ");
    }

    /** Returns the taints of the worker node, one "key=value" per line. */
    String taints() {
        return kubectl("get node " + worker + " -o jsonpath='{range .spec.taints[*]}{.key}={.value}{\"\\n\"}{end}'");
    }

    private String kubectl(String arguments) {
        return hosts.onHost(first, "kubectl --kubeconfig /etc/kubernetes/admin.conf " + arguments);
    }
}
