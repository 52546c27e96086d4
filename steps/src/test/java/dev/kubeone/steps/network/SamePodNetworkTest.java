package dev.kubeone.steps.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.facts.ApiFacts;
import dev.kubeone.model.facts.ApiFacts.NodeFacts;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.facts.HostFacts.ClusterState;
import dev.kubeone.model.manifest.Cni;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.Example;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SamePodNetworkTest {
    private static final Cni FLANNEL = new Cni(null, null, null, null, new Cni.Flannel(Cni.Flannel.VXLAN, null));

    @Test
    void refusesReplacingActivePodNetwork() {
        assertThat(told(FLANNEL, "10-canal.conflist", true))
                .hasSize(4)
                .first()
                .asString()
                .contains(
                        "cp-1: its pods use the network in /etc/cni/net.d/10-canal.conflist, but the manifest specifies flannel")
                .contains("install a new cluster and move the workloads");
        assertThat(told(FLANNEL, "87-podman-bridge.conflist", true)).hasSize(4);
        assertThat(told(FLANNEL, "10-flannel.conflist", true)).isEmpty();
    }

    @Test
    void detectsLeftoverCniConfigWithPrecedence() {
        assertThat(told(FLANNEL, "05-cilium.conflist", false))
                .hasSize(4)
                .first()
                .asString()
                .contains("would take precedence over the flannel configuration → remove the file");
        assertThat(told(FLANNEL, "87-podman-bridge.conflist", false)).isEmpty();
        assertThat(told(FLANNEL, "", false)).isEmpty();
    }

    @Test
    void acceptsAnyUserManagedNetwork() {
        assertThat(told(Cni.ofExternal(), "10-canal.conflist", true)).isEmpty();
    }

    private static List<String> told(Cni wanted, String file, boolean ready) {
        var usual = Example.manifest();
        var manifest = usual.toBuilder()
                .clusterNetwork(usual.clusterNetwork().with(wanted))
                .build();
        var hosts = Example.facts(
                        manifest,
                        host -> Example.with(
                                host,
                                ClusterState.NONE.toBuilder().networkFile(file).build()))
                .hosts();
        var view = Example.wanted(manifest, new ClusterFacts(hosts, api(manifest, ready), FormerHosts.NONE));
        return new NetworkGuards.SamePodNetwork()
                .blockers(view).stream().map(Blocker::sentence).toList();
    }

    private static ApiFacts api(KubeOneCluster manifest, boolean ready) {
        var nodes = manifest.hosts().stream()
                .map(host -> new NodeFacts(
                        host.displayName(), ready, false, true, "1.34.4", List.of(), Map.of(), Map.of(), List.of(), ""))
                .toList();
        return ApiFacts.NONE.toBuilder().reachable(true).nodes(nodes).build();
    }
}
