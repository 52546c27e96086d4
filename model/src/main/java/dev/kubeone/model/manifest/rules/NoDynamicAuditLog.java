package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import java.util.List;

/** The API server fails to start with the flags of this removed feature. */
final class NoDynamicAuditLog implements Rule {
    @Override
    public String sentence() {
        return "`features.dynamicAuditLog` is not supported, because Kubernetes removed it in 1.19.";
    }

    @Override
    public List<String> fields() {
        return List.of("features.dynamicAuditLog.enable");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        if (cluster.features().dynamicAuditLog().enable()) {
            findings.problem(
                    "features.dynamicAuditLog.enable",
                    "dynamic audit logging was removed in Kubernetes 1.19",
                    "Use features.staticAuditLog");
        }
    }
}
