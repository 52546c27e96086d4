package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.CloudProvider;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import java.util.List;
import java.util.Set;

/** The controllers of these providers do not start without a cloud config. */
final class CloudConfigGiven implements Rule {
    private static final Set<String> NEEDING = Set.of("azure", "openstack", "vsphere");

    @Override
    public String sentence() {
        return "The azure, openstack and vsphere providers require `cloudProvider.cloudConfig`.";
    }

    @Override
    public List<String> fields() {
        return List.of(
                "cloudProvider.cloudConfig", "cloudProvider.azure", "cloudProvider.openstack", "cloudProvider.vsphere");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        CloudProvider provider = cluster.cloudProvider();
        boolean given = !provider.cloudConfig().isEmpty() || findings.unread("cloudProvider.cloudConfig");
        if (NEEDING.contains(provider.name()) && !given) {
            findings.problem(
                    "cloudProvider." + provider.name(),
                    "requires cloudProvider.cloudConfig",
                    "Set it to env:NAME or file:PATH");
        }
    }
}
