package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.CloudProvider;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import java.util.List;

/** The vSphere CSI driver does not start without its configuration. */
final class CsiConfigGiven implements Rule {
    @Override
    public String sentence() {
        return "The vsphere provider requires `cloudProvider.csiConfig` unless `disableBundledCSIDrivers` is set.";
    }

    @Override
    public List<String> fields() {
        return List.of("cloudProvider.csiConfig", "cloudProvider.vsphere", "cloudProvider.disableBundledCSIDrivers");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        CloudProvider provider = cluster.cloudProvider();
        boolean needed =
                provider.name().equals("vsphere") && provider.external() && !provider.disableBundledCSIDrivers();
        boolean given = !provider.csiConfig().isEmpty() || findings.unread("cloudProvider.csiConfig");
        if (needed && !given) {
            findings.problem(
                    "cloudProvider.vsphere",
                    "requires cloudProvider.csiConfig",
                    "Set it to env:NAME or file:PATH, or set disableBundledCSIDrivers");
        }
    }
}
