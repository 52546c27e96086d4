package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;

/** Two members are lost, and the worker is killed during the recovery. When they return, they cannot form a cluster. */
final class RecoverQuorum extends Scenario {
    @Override
    void run() {
        var lost = cluster.controlPlanes.subList(1, 3);
        availability.expectOutage();
        lost.forEach(host -> hosts.lab("poweroff", host));
        Awaitility.await("the loss of quorum").atMost(Duration.ofMinutes(1)).until(() -> !hasLeader(controlPlane(1)));

        killingAt(List.of("PrepareSurvivor", "ReplaceEtcdData"), "etcd", "recover");

        data().assertData(controlPlane(1));
        assertThat(onFirst("cat /etc/kubernetes/manifests/etcd.yaml")).doesNotContain("force-new-cluster");
        lost.forEach(host -> hosts.lab("start", host));
        for (var host : lost) {
            Awaitility.await("etcd on " + host + " to exit")
                    .atMost(Duration.ofMinutes(2))
                    .until(() -> hosts.soon(
                            host, "grep -qs 'permanently removed' /var/log/pods/kube-system_etcd-*/etcd/*.log"));
        }
        Awaitility.await("no second cluster behind the load balancer")
                .during(Duration.ofSeconds(30))
                .atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofSeconds(1))
                .failFast(() -> lost.stream().anyMatch(this::hasLeader))
                .until(() -> hasLeader(controlPlane(1)));

        apply();
    }

    private boolean hasLeader(String host) {
        return data().etcd(host, "/v3/maintenance/status", "{}").output().contains("\"leader\"");
    }
}
