package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import java.util.List;

/** Warns that the inline bundle is ignored if a file is also set. */
final class OneTrustSource implements Rule {
    @Override
    public String sentence() {
        return "If `certificateAuthority` has both `bundle` and `file`, `file` is used (warning).";
    }

    @Override
    public List<String> fields() {
        return List.of("certificateAuthority.file", "certificateAuthority.bundle");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        if (!cluster.certificateAuthority().file().isEmpty()
                && !cluster.certificateAuthority().bundle().isEmpty()) {
            findings.warning("certificateAuthority.file", "takes precedence over certificateAuthority.bundle");
        }
    }
}
