package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.awaitility.Awaitility;

/** A member founds an empty cluster, as a manifest from kubeadm allows. The repair keeps the data of the majority. */
final class FoundAnotherEtcdCluster extends Scenario {
    @Override
    void run() {
        var host = controlPlane(1);
        availability.expectOutage();
        invariants.writeThrough(cluster.controlPlanes.subList(1, 3));
        onFirst("""
                set -e
                mv %1$s /root/etcd.yaml
                while pgrep -x etcd; do sleep 1; done
                rm -rf /var/lib/etcd/member
                sed -i -E -e '/--initial-cluster-state/d' \\
                  -e 's|--initial-cluster=.*|--initial-cluster=%2$s=https://%3$s:2380|' /root/etcd.yaml
                mv /root/etcd.yaml %1$s
                """.formatted("/etc/kubernetes/manifests/etcd.yaml", host, cluster.addressOf(host)));
        Awaitility.await("the new etcd cluster")
                .atMost(Duration.ofMinutes(3))
                .untilAsserted(() -> assertThat(cluster.members(host)).containsExactly(host));

        assertThat(apply()).contains("belongs to a different etcd cluster").doesNotContain("restore objects");
    }
}
