package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.CloudProvider;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import java.util.List;

/** Only some providers can provision control plane machines. */
final class NodeSetProvider implements Rule {
    @Override
    public String sentence() {
        return "`controlPlane.nodeSets` requires the `controlPlane` block of the hetzner, kubevirt or "
                + "openstack provider.";
    }

    @Override
    public List<String> fields() {
        return List.of(
                "controlPlane.nodeSets",
                "cloudProvider.hetzner.controlPlane",
                "cloudProvider.kubevirt.controlPlane",
                "cloudProvider.openstack.controlPlane");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        CloudProvider provider = cluster.cloudProvider();
        boolean hetzner = provider.hetzner() != null && provider.hetzner().controlPlane() != null;
        boolean kubevirt = provider.kubevirt() != null && provider.kubevirt().controlPlane() != null;
        boolean openstack = provider.openstack() != null && provider.openstack().controlPlane() != null;
        boolean sets = !cluster.controlPlane().nodeSets().isEmpty();
        if (sets && !hetzner && !kubevirt && !openstack && !findings.unreadWithin("cloudProvider")) {
            findings.problem(
                    "controlPlane.nodeSets",
                    "the provider is not configured to provision control plane machines",
                    "Use controlPlane.hosts, or set the controlPlane block of hetzner, kubevirt or openstack");
        }
    }
}
