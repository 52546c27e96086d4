package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.CloudProvider;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import java.util.List;

/** VMware Cloud Director has no cloud controller manager. */
final class NoExternalDirector implements Rule {
    @Override
    public String sentence() {
        return "vmwareCloudDirector does not support `cloudProvider.external`.";
    }

    @Override
    public List<String> fields() {
        return List.of("cloudProvider.external");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        CloudProvider provider = cluster.cloudProvider();
        if (provider.name().equals("vmwareCloudDirector") && provider.external()) {
            findings.problem(
                    "cloudProvider.external",
                    "vmwareCloudDirector has no external cloud controller manager",
                    "Remove the field");
        }
    }
}
