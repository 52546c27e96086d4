package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import java.util.List;

/** Warns because manifests written for KubeOne may rely on these fields having no effect. */
final class IgnoredAddonFields implements Rule {
    @Override
    public String sentence() {
        return "`addons.enable` and `addons.globalParams` take effect, although KubeOne ignores them (warning).";
    }

    @Override
    public List<String> fields() {
        return List.of("addons.enable", "addons.globalParams");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        if (!cluster.addons().enable()) {
            findings.warning(
                    "addons.enable", "false disables all addons, whereas KubeOne ignores this field and applies them");
        }
        if (!cluster.addons().globalParams().isEmpty()) {
            findings.warning(
                    "addons.globalParams",
                    "is passed to the templates of all addons, whereas KubeOne ignores this field");
        }
    }
}
