package dev.kubeone.lab.compare;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;

/**
 * One verb on one resource, matched as the API server's RBAC authorizer does.
 *
 * @param namespace where it applies; "" for the whole cluster
 * @param resource with its subresource, or a non-resource URL, which starts with "/"
 * @param name the only object that it applies to; "" for all
 */
record Permission(String namespace, String group, String resource, String name, String verb) {
    private static final String ANY = "*";

    /** Every combination of a rule's groups, resources, names and verbs. */
    static List<Permission> of(JsonNode rule, String namespace) {
        var names = Trees.texts(rule.path("resourceNames"));
        var permissions = new ArrayList<Permission>();
        for (var verb : Trees.texts(rule.path("verbs"))) {
            for (var group : Trees.texts(rule.path("apiGroups"))) {
                for (var resource : Trees.texts(rule.path("resources"))) {
                    for (var name : names.isEmpty() ? List.of("") : names) {
                        permissions.add(new Permission(namespace, group, resource, name, verb));
                    }
                }
            }
            for (var url : Trees.texts(rule.path("nonResourceURLs"))) {
                permissions.add(new Permission(namespace, "", url.equals(ANY) ? "/*" : url, "", verb));
            }
        }
        return permissions;
    }

    /** Whether this permission allows everything that the other one allows. */
    boolean covers(Permission other) {
        return (namespace.isEmpty() || namespace.equals(other.namespace))
                && (name.isEmpty() || name.equals(other.name))
                && (group.equals(ANY) || group.equals(other.group))
                && (verb.equals(ANY) || verb.equals(other.verb))
                && coversResource(other.resource);
    }

    Permission in(String otherNamespace) {
        return new Permission(otherNamespace, group, resource, name, verb);
    }

    /** Everything but the verb: {@code leases.coordination.k8s.io named lock in kube-system}. */
    String target() {
        return resource
                + (group.isEmpty() ? "" : "." + group)
                + (name.isEmpty() ? "" : " named " + name)
                + (namespace.isEmpty() ? "" : " in " + namespace);
    }

    private boolean coversResource(String other) {
        if (resource.equals(other)) {
            return true;
        }
        if (other.startsWith("/")) {
            return resource.startsWith("/")
                    && resource.endsWith(ANY)
                    && other.startsWith(resource.substring(0, resource.length() - 1));
        }
        return resource.equals(ANY) || (resource.startsWith("*/") && other.endsWith(resource.substring(1)));
    }
}
