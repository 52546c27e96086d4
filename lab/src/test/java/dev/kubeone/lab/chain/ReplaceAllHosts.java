package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.ApiProbe;
import dev.kubeone.lab.HostScan;
import dev.kubeone.lab.Program;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** One run replaces every control plane and the worker node, while the worker is killed during a join and during a removal. */
final class ReplaceAllHosts extends Scenario {

    private static final String PLACEMENTS = "get events --field-selector reason=Scheduled -o json"
            + " | jq -r '.items[].message | select(contains(\"default/guarded-\"))'";

    @Override
    void run() {
        var oldControlPlanes = List.copyOf(cluster.controlPlanes);
        var old = Stream.concat(oldControlPlanes.stream(), cluster.workers.stream())
                .toList();
        var placed = kubectl(PLACEMENTS).lines().toList();
        for (var n = 0; n < oldControlPlanes.size(); n++) {
            cluster.controlPlanes.set(n, started(hosts.controlPlane(4 + n), "control-plane", 5 + n));
        }
        cluster.workers.set(0, started(hosts.worker(2), "worker", 8));
        invariants.follow(Stream.concat(oldControlPlanes.stream(), cluster.controlPlanes.stream())
                .toList());

        assertThat(shown(BLOCKED, "apply", "-y")).contains("[FormerCluster]", "--remove-hosts", "start-reset");
        assertThat(lab.client("kubeconfig", cluster.name()).mustSucceed().output())
                .contains("client-key-data");
        succeed("backup", "create");
        shown(0, "plan", "--remove-hosts");
        try (var probe = new ApiProbe(hosts, 5)) {
            killingAt(List.of("JoinControlPlane", "ResetHost"), "apply", "--remove-hosts");

            System.out.println("  " + probe.summary() + " " + probe.failed());
            assertThat(probe.failed())
                    .as("load balancer log:%n%s", hosts.balancerLog())
                    .isEmpty();
        }

        assertThat(kubectl(PLACEMENTS).lines().filter(event -> !placed.contains(event)))
                .as("the nodes of evicted pods")
                .hasSize(3)
                .noneMatch(event -> old.stream().anyMatch(event::endsWith));
        var backup = invariants.backups().get(0);
        assertThat(backup.path("automatic").asBoolean()).isTrue();
        assertThat(backup.path("member").asText()).isIn(oldControlPlanes);
        assertThat(old).flatMap(new HostScan(hosts)::findings).isEmpty();
        old.forEach(host -> hosts.lab("host", "down", host));
        cluster.all().forEach(host -> weigh(host, 1024));
    }

    private static void weigh(String host, int shares) {
        Program.run(Map.of(), "docker", "update", "--cpu-shares=" + shares, host)
                .mustSucceed();
    }

    private String started(String host, String role, int offset) {
        hosts.lab(Map.of("LAB_ROLE", role), "host", "up", host, cluster.address(offset));
        // Real hosts that unpack packages take no processor time from the API servers. Here, the four get the weight of
        // one.
        weigh(host, 256);
        if (cluster.text().contains("virtualIP")) {
            hosts.addDistributionSource(host);
        }
        return host;
    }
}
