package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.RegistryConfiguration;
import dev.kubeone.model.schema.Findings;
import java.util.List;

/** {@code insecureRegistry} applies only to the registry in {@code overwriteRegistry}. */
final class InsecureRegistryIsNamed implements Rule {
    @Override
    public String sentence() {
        return "`registryConfiguration.insecureRegistry` requires `overwriteRegistry`.";
    }

    @Override
    public List<String> fields() {
        return List.of("registryConfiguration.insecureRegistry", "registryConfiguration.overwriteRegistry");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        RegistryConfiguration registry = cluster.registryConfiguration();
        boolean named =
                !registry.overwriteRegistry().isEmpty() || findings.unread("registryConfiguration.overwriteRegistry");
        if (registry.insecureRegistry() && !named) {
            findings.problem(
                    "registryConfiguration.insecureRegistry",
                    "requires overwriteRegistry",
                    "Set it to the insecure registry");
        }
    }
}
