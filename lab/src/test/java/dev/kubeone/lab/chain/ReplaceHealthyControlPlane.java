package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.ApiProbe;
import dev.kubeone.lab.HostScan;
import java.util.Map;

/** One run adds a new control plane and removes a healthy one, without a failed request. */
final class ReplaceHealthyControlPlane extends Scenario {
    @Override
    void run() {
        hosts.lab(Map.of("LAB_ROLE", "control-plane"), "host", "up", hosts.controlPlane(4), cluster.address(5));
        var removed = cluster.controlPlanes.set(1, hosts.controlPlane(4));

        try (var probe = new ApiProbe(hosts, 5)) {
            apply("--remove-hosts");
            System.out.println("  " + probe.summary());
            assertThat(probe.failed())
                    .as("load balancer log:%n%s", hosts.balancerLog())
                    .isEmpty();
        }

        assertThat(new HostScan(hosts).findings(removed)).isEmpty();
        hosts.lab("host", "down", removed);
    }
}
