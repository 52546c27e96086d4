package dev.kubeone.simulation;

import dev.kubeone.hosts.Secret;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.simulation.HostModel.Membership;
import dev.kubeone.steps.hosts.HostAddresses;
import dev.kubeone.steps.kubernetes.ClusterApi;
import dev.kubeone.steps.kubernetes.ClusterApis;
import java.util.List;

/** Connects to simulated clusters. As with real ones, that requires a reachable control plane. */
record SimulatedApis(SimulatedWorld world) implements ClusterApis {
    @Override
    public ClusterApi connect(List<HostConfig> controlPlanes) {
        var membership = holder(controlPlanes, "reach the Kubernetes API")
                .membership()
                .map(Membership::cluster)
                .orElseThrow();
        world.clock().pauseFor(world.clusterFaults().reachedAfterMs());
        return new SimulatedClusterApi(world, membership);
    }

    @Override
    public Secret kubeconfig(List<HostConfig> controlPlanes) {
        return new Secret(SimulatedCommand.kubeconfig(holder(controlPlanes, "read the admin kubeconfig")));
    }

    private HostModel holder(List<HostConfig> controlPlanes, String what) {
        return controlPlanes.stream()
                .map(this::host)
                .filter(SimulatedHost::reachable)
                .map(SimulatedHost::model)
                .filter(HostModel::controlPlane)
                .findFirst()
                .orElseThrow(() -> FailureKind.KUBERNETES_API.error(
                        what,
                        "",
                        "no reachable control plane has admin credentials",
                        "check that the first control plane was initialized"));
    }

    private SimulatedHost host(HostConfig config) {
        var address = HostAddresses.of(config);
        var host = world.host(SimulatedHost.key(address.name(), address.host()));
        host.meet(address.name(), address.host());
        return host;
    }
}
