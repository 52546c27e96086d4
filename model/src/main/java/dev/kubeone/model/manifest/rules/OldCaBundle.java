package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import java.util.List;

/** Warns about the deprecated {@code caBundle} field. */
final class OldCaBundle implements Rule {
    @Override
    public String sentence() {
        return "`caBundle` is deprecated in favor of `certificateAuthority.bundle` (warning).";
    }

    @Override
    public List<String> fields() {
        return List.of("caBundle", "certificateAuthority.bundle");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        if (!cluster.caBundle().isEmpty()) {
            boolean other =
                    !cluster.caBundle().equals(cluster.certificateAuthority().bundle());
            findings.warning(
                    "caBundle",
                    "is deprecated in favor of certificateAuthority.bundle"
                            + (other ? ", which takes precedence" : ""));
        }
    }
}
