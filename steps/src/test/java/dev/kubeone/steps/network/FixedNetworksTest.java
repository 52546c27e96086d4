package dev.kubeone.steps.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.facts.HostFacts.ClusterState;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.Example;
import dev.kubeone.steps.endpoint.EndpointGuards;
import dev.kubeone.steps.plan.Guard;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the settings that are immutable after installation: the endpoint and the pod and Service subnets. */
class FixedNetworksTest {
    private static final ClusterState MEMBER = ClusterState.NONE.toBuilder()
            .kubeletConf(true)
            .complete(true)
            .server("https://192.0.2.10:6443")
            .podSubnet("10.244.0.0/16")
            .serviceSubnet("10.96.0.0/12")
            .build();

    @Test
    void acceptsMatchingNetworks() {
        assertThat(told(new EndpointGuards.SameEndpoint(), MEMBER)).isEmpty();
        assertThat(told(new NetworkGuards.SameSubnets(), MEMBER)).isEmpty();
        assertThat(told(new NetworkGuards.SameSubnets(), ClusterState.NONE)).isEmpty();
    }

    @Test
    void refusesEndpointChange() {
        var old = MEMBER.toBuilder().server("https://old.example.test:6443").build();

        assertThat(told(new EndpointGuards.SameEndpoint(), old))
                .contains(
                        "cp-1: the cluster's API endpoint is https://old.example.test:6443, but the manifest specifies"
                                + " https://192.0.2.10:6443 → revert apiEndpoint, or change the endpoint with kubeone-client apply, which needs a working API server and every host");
    }

    @Test
    void controlPlaneMayUseLoopback() {
        var own = MEMBER.toBuilder().server("https://127.0.0.1:6443").build();

        assertThat(told(new EndpointGuards.SameEndpoint(), own))
                .singleElement()
                .asString()
                .startsWith("w-1: ");
    }

    @Test
    void refusesPodSubnetChange() {
        var old = MEMBER.toBuilder().podSubnet("10.50.0.0/16").build();

        assertThat(told(new NetworkGuards.SameSubnets(), old))
                .first()
                .asString()
                .startsWith("cp-1: the cluster's podSubnet is 10.50.0.0/16, but the manifest specifies 10.244.0.0/16");
    }

    private static List<String> told(Guard guard, ClusterState state) {
        var manifest = Example.manifest();
        var facts = Example.facts(manifest, host -> Example.with(host, state));
        return guard.blockers(Example.wanted(manifest, facts)).stream()
                .map(Blocker::sentence)
                .toList();
    }
}
