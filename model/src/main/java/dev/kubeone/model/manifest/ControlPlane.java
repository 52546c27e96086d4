package dev.kubeone.model.manifest;

import dev.kubeone.model.fields.Block;
import dev.kubeone.model.fields.Field;
import java.util.List;
import java.util.Map;

/**
 * The hosts that run the control plane with stacked etcd.
 *
 * @param hosts Control plane hosts. Use an odd number, because etcd requires a quorum.
 * @param nodeSets Control plane machines to provision at the cloud provider, as an alternative to {@code hosts}.
 */
@Block("control plane")
public record ControlPlane(
        @Block("control plane host") List<HostConfig> hosts,
        @Field(like = "[{name: cp, replicas: 3}]") List<Map<String, Object>> nodeSets) {
    public ControlPlane {
        hosts = List.copyOf(hosts);
        nodeSets = nodeSets.stream().map(FreeForm::copyOf).toList();
    }

    /** Returns a control plane on pre-existing hosts. */
    public static ControlPlane of(List<HostConfig> hosts) {
        return new ControlPlane(hosts, List.of());
    }
}
