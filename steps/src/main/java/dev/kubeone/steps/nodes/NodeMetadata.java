package dev.kubeone.steps.nodes;

import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.steps.feature.Feature;
import dev.kubeone.steps.feature.HostPhase;
import dev.kubeone.steps.feature.OnHost;
import dev.kubeone.steps.network.RenewPodRange;
import java.util.List;

/** The Node object of each host and its metadata. */
public final class NodeMetadata extends Feature {
    public NodeMetadata() {
        super(
                "node-metadata",
                DriftKind.labels,
                "Node objects with their labels, annotations and taints, and pods in their node's pod CIDR");
    }

    @Override
    public List<OnHost> onHosts() {
        return List.of(
                new OnHost(HostPhase.MEMBER, new RegisterNode()),
                new OnHost(HostPhase.MEMBER, new SetNodeMetadata()),
                new OnHost(HostPhase.MEMBER, new RenewPodRange()));
    }
}
