package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.CloudProvider;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import java.util.List;

/** Only the vSphere CSI driver reads {@code csiConfig}. */
final class CsiConfigOnlyForVsphere implements Rule {
    @Override
    public String sentence() {
        return "`cloudProvider.csiConfig` is supported only for the vsphere provider.";
    }

    @Override
    public List<String> fields() {
        return List.of("cloudProvider.csiConfig");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        CloudProvider provider = cluster.cloudProvider();
        if (!provider.csiConfig().isEmpty() && !provider.named().isEmpty() && provider.vsphere() == null) {
            findings.problem("cloudProvider.csiConfig", "is supported only for vsphere", "Remove the field");
        }
    }
}
