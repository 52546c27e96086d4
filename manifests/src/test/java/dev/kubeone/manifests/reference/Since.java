package dev.kubeone.manifests.reference;

import dev.kubeone.manifests.schema.UpstreamFields;

/** Determines the manifest version that introduced a field. */
final class Since {
    private Since() {}

    /** Returns the first version that had the field, or "extension" if KubeOne does not have it. */
    static String version(String pattern) {
        if (pattern.endsWith(".podPidsLimit")) {
            return "v1beta3";
        }
        boolean header = pattern.equals("apiVersion") || pattern.equals("kind");
        return header ? "v1alpha1" : UpstreamFields.since(pattern).orElse("extension");
    }
}
