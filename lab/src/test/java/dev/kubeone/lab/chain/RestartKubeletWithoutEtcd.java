package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

/** A kubelet starts while its etcd is down and its API server hangs. It must start etcd without waiting for that server. */
final class RestartKubeletWithoutEtcd extends Scenario {
    private static final String BREAK = """
            systemctl stop kubelet; pkill -KILL -x etcd; sleep 1; systemctl start kubelet
            until pgrep -x etcd >/dev/null || ((SECONDS > 100)); do sleep 0.5; done
            echo $SECONDS
            """;

    @Override
    void run() {
        var host = controlPlane(2);
        availability.expectFailureOf(host);

        var seconds = Integer.parseInt(hosts.onHost(host, BREAK).strip());

        System.out.println("  etcd was started again after " + seconds + " s");
        assertThat(seconds).isLessThanOrEqualTo(45);
        faults().awaitRecovery(host);
    }
}
