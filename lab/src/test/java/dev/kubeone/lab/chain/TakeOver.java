package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.ApiProbe;

/** The launcher takes over with KubeOne's files and command line. Each API server restarts once, and no request fails. */
final class TakeOver extends Scenario {
    /** Records process IDs, because the kubelet deletes the logs of earlier pods. */
    private static final String WATCH_STARTS = "systemd-run -q --unit api-server-starts bash -c"
            + " 'while sleep 1; do pgrep -x kube-apiserver >>/root/api-server-starts; done'";

    @Override
    void run() {
        var drift = shown(DRIFT, "drift", "--accept-new-host-keys");
        assertThat(drift)
                .contains("not adopted yet", "the defaults → the defaults and NodeRestriction")
                .contains("? " + String.join(", ", cluster.controlPlanes) + ":")
                .doesNotContain("does not belong to a cluster", "PodSecurity");
        invariants.begin();
        availability.begin();
        cluster.controlPlanes.forEach(host -> hosts.onHost(host, WATCH_STARTS));

        try (var probe = new ApiProbe(hosts, 5);
                var launcher = lab.startLauncher(
                        "apply", "-y", "-m", cluster.manifest().toString())) {
            var output = finish(launcher).mustSucceed().output();
            System.out.println("$ kubeone apply\n" + output + "  " + probe.summary());
            assertThat(probe.failed()).isEmpty();
            assertThat(output).doesNotContain("found on the host", "soon after the adoption");
        }

        for (var host : cluster.controlPlanes) {
            assertThat(hosts.onHost(host, "systemctl stop api-server-starts; sort -u /root/api-server-starts")
                            .lines())
                    .as("API server processes on " + host)
                    .hasSize(2);
        }
        KubeOneFeatures.assertKept(this);
        assertThat(shown(0, "drift")).contains("Nothing to do").doesNotContain("KubeOne", "adopt");
    }
}
