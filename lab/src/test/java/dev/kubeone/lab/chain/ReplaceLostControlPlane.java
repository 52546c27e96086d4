package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.ApiProbe;
import java.util.Map;

/** A lost control plane is replaced only on request, and without a failed request. */
final class ReplaceLostControlPlane extends Scenario {
    @Override
    void run() {
        var lost = controlPlane(3);
        availability.expectFailureOf(lost);
        hosts.lab("host", "down", lost);
        hosts.lab(Map.of("LAB_ROLE", "control-plane"), "host", "up", hosts.controlPlane(5), cluster.address(6));
        cluster.controlPlanes.set(2, hosts.controlPlane(5));

        assertThat(client("apply", "-y").output()).contains("[LostMembers]", "--remove-hosts");
        assertThat(cluster.members(controlPlane(1))).contains(lost);

        try (var probe = new ApiProbe(hosts, 10)) {
            apply("--remove-hosts");
            System.out.println("  " + probe.summary());
            assertThat(probe.failed())
                    .as("load balancer log:%n%s", hosts.balancerLog())
                    .isEmpty();
        }
    }
}
