package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.lab.ApiProbe;
import dev.kubeone.lab.HostScan;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;

/** One run adds a new control plane and removes etcd's leader, without a failed request. */
final class ReplaceHealthyControlPlane extends Scenario {
    @Override
    void run() {
        hosts.lab(Map.of("LAB_ROLE", "control-plane"), "host", "up", hosts.controlPlane(4), cluster.address(5));
        var removed = cluster.controlPlanes.set(1, hosts.controlPlane(4));
        makeLeader(removed);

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

    private void makeLeader(String host) {
        var id = status(host).at("/header/member_id").asText();
        for (var other : List.of(controlPlane(1), controlPlane(3))) {
            var status = status(other);
            if (status.at("/header/member_id").equals(status.path("leader"))) {
                data().etcd(other, "/v3/maintenance/transfer-leadership", "{\"targetID\": \"" + id + "\"}")
                        .mustSucceed();
            }
        }
        Awaitility.await("the new leader")
                .until(() -> status(host).path("leader").asText().equals(id));
    }

    private JsonNode status(String host) {
        return data().etcd(host, "/v3/maintenance/status", "{}").json();
    }
}
