package dev.kubeone.steps.apiserver;

import dev.kubeone.catalog.resources.Resource;

/** The API server's audit policy. */
public final class AuditPolicy {
    /** The path on control plane hosts. */
    public static final String PATH = "/etc/kubernetes/kubeone/audit-policy.yaml";

    private static final String RESOURCE = "audit-policy.yaml";

    private AuditPolicy() {}

    /** Returns the default policy. */
    static String text() {
        return new Resource(AuditPolicy.class, RESOURCE).text();
    }
}
