package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

/** Finds and repairs a deleted node, deleted bindings, and the files of a kubelet after a power failure. */
final class RepairNodes extends Scenario {
    private static final String BINDINGS =
            " clusterrolebinding kubeadm:node-autoapprove-certificate-rotation system:coredns";

    @Override
    void run() {
        var worker = hosts.worker(1);
        availability.expectOutage();
        kubectl("taint node " + worker + " maintenance=disk:PreferNoSchedule");
        kubectl("delete node " + controlPlane(1));
        kubectl("delete" + BINDINGS);
        apply();
        kubectl("get" + BINDINGS);
        assertThat(onFirst("set -o pipefail; kubeadm token list | awk '{print $2}'"))
                .as("join tokens that are valid for hours")
                .doesNotContainPattern("[0-9]h");
        assertThat(kubectl("get node " + controlPlane(1) + " --show-labels"))
                .contains(
                        "node-role.kubernetes.io/control-plane=",
                        "node.kubernetes.io/exclude-from-external-load-balancers=");
        assertThat(kubectl("get node " + worker + " -o jsonpath='{.spec.taints[*].key}'"))
                .contains("maintenance");

        hosts.onHost(worker, """
                head -c 60 /dev/zero >/var/lib/kubelet/cpu_manager_state
                systemctl restart kubelet
                timeout 60 sh -c 'until journalctl -u kubelet -n 200 | grep -q "CPU manager checkpoint"; do sleep 1; done'
                """);
        assertThat(client("drift").mustExit(DRIFT).output())
                .contains("the kubelet is not running", "delete the CPU manager checkpoint file");
        hosts.onHost(worker, """
                rm /var/lib/kubelet/cpu_manager_state
                : >"$(readlink -f /var/lib/kubelet/pki/kubelet-client-current.pem)"
                systemctl restart kubelet
                """);
        assertThat(apply()).contains("has expired or is missing");

        var config = onFirst(
                "kubeadm kubeconfig user --org system:nodes --validity-period 48h --config /etc/kubernetes/kubeone/kubeadm.yaml"
                        + " --client-name system:node:" + worker + " 2>/dev/null | base64 -w 0");
        hosts.onHost(worker, "base64 -d <<<" + config + " >/etc/kubernetes/kubelet.conf && systemctl restart kubelet");
        assertThat(apply()).contains("embeds a client certificate");
        assertThat(hosts.onHost(worker, "cat /etc/kubernetes/kubelet.conf"))
                .contains("kubelet-client-current.pem")
                .doesNotContain("client-certificate-data");
    }
}
