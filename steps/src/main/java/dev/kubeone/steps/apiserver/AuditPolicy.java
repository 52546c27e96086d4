package dev.kubeone.steps.apiserver;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** The API server's audit policy. */
public final class AuditPolicy {
    /** The path on control plane hosts. */
    public static final String PATH = "/etc/kubernetes/kubeone/audit-policy.yaml";

    private static final String RESOURCE = "audit-policy.yaml";

    private AuditPolicy() {}

    /** Returns the default policy. */
    static String text() {
        try (var resource = AuditPolicy.class.getResourceAsStream(RESOURCE)) {
            if (resource == null) {
                throw new IllegalStateException(RESOURCE + " is missing from this build");
            }
            return new String(resource.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(RESOURCE, e);
        }
    }
}
