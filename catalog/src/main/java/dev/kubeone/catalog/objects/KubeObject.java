package dev.kubeone.catalog.objects;

import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * A Kubernetes object parsed from a manifest.
 *
 * @param apiVersion group and version, such as {@code apps/v1}
 * @param namespace as specified, or ""
 * @param tree the complete object; must not be modified
 */
public record KubeObject(String apiVersion, String kind, String namespace, String name, ObjectNode tree) {

    /** The unique key used in plans and messages, such as "kube-system/Deployment/coredns". */
    public String key() {
        return namespace + "/" + kind + "/" + name;
    }

    /** The name used in differences, such as "Deployment kube-system/coredns" or "ClusterRole view". */
    public String title() {
        return kind + " " + (namespace.isEmpty() ? "" : namespace + "/") + name;
    }

    /** The object as JSON, with fields in manifest order. */
    public String json() {
        return tree.toString();
    }

    /** Omits the content so that Secret data is never logged. */
    @Override
    public String toString() {
        return title();
    }
}
