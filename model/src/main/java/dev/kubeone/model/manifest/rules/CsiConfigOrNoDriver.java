package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.CloudProvider;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import java.util.List;

/** Configuring a CSI driver that is not deployed is most likely a mistake. */
final class CsiConfigOrNoDriver implements Rule {
    @Override
    public String sentence() {
        return "`cloudProvider.csiConfig` and `disableBundledCSIDrivers` are mutually exclusive.";
    }

    @Override
    public List<String> fields() {
        return List.of("cloudProvider.csiConfig", "cloudProvider.disableBundledCSIDrivers");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        CloudProvider provider = cluster.cloudProvider();
        if (!provider.csiConfig().isEmpty() && provider.disableBundledCSIDrivers()) {
            findings.problem(
                    "cloudProvider.csiConfig",
                    "has no effect because disableBundledCSIDrivers is set",
                    "Remove one of them");
        }
    }
}
