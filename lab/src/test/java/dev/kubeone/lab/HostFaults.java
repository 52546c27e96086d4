package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.awaitility.Awaitility;

/** Faults of a control plane host. Their effects are awaited on the host, so that a test runs each product command once. */
public record HostFaults(LabHosts hosts) {
    /**
     * A pod's status can predate the fault, so each of the node's containers must also run on the host. A restarted controller
     * is Ready before it has its Lease again.
     */
    private static final String RECOVERED = """
            set -exo pipefail
            export KUBECONFIG=/etc/kubernetes/admin.conf
            curl -fksS --max-time 5 https://127.0.0.1:6443/readyz
            kubectl wait --for=condition=Ready --timeout=0 nodes --all
            running=$(ctr -n k8s.io tasks list | awk '$3 == "RUNNING" {print "containerd://" $1}')
            kubectl get pods -A -o json | jq -r --arg running "$running" --arg node "$HOSTNAME" '.items[] | select(
                (any(.status.conditions[]?; .type == "Ready" and .status == "True") and
                  (.spec.nodeName != $node or all(.status.containerStatuses[]; .containerID | inside($running)))) | not
              ) | "not ready: " + .metadata.name | error'
            kubectl -n kube-system get lease kube-controller-manager kube-scheduler -o json | jq '.items[] |
              select(.spec.renewTime[0:19] + "Z" | fromdate < now - 6) | "no leader: " + .metadata.name | error'
            """;

    /** Stops etcd, hides its data like a disk that did not mount, and starts it. */
    public void loseEtcdDisk(String host) {
        hosts.onHost(host, """
                set -e
                mv /etc/kubernetes/manifests/etcd.yaml ~/
                timeout 60 sh -c 'while pgrep -x etcd; do sleep 0.5; done'
                rm -rf ~/lost-member
                mv /var/lib/etcd/member ~/lost-member
                mv ~/etcd.yaml /etc/kubernetes/manifests/
                timeout 180 sh -c 'until test -d /var/lib/etcd/member; do sleep 0.5; done'
                """);
    }

    public void assertEtcdNeverServes(String host) {
        var waited = hosts.tryOnHost(
                host, "timeout 25 sh -c 'until curl -fs http://127.0.0.1:2381/health; do sleep 0.5; done'");
        assertThat(waited.code())
                .withFailMessage("etcd on %s serves without its data: %s", host, waited.output())
                .isEqualTo(124);
    }

    /** Cuts the network first, or the shared kernel would close the host's connections. */
    public void cutPower(String host) {
        hosts.lab("net", "cut", host);
        hosts.lab("kill", host);
    }

    /** Waits until Kubernetes has recovered by itself from a fault of this host. */
    public void awaitRecovery(String host) {
        Awaitility.await("the recovery of " + host)
                .atMost(Duration.ofMinutes(4))
                .pollInterval(Duration.ofSeconds(3))
                .untilAsserted(() -> hosts.onHost(host, RECOVERED));
    }
}
