package dev.kubeone.lab.compare;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.catalog.objects.KubeObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The effective permissions of each subject of a manifest, however they are divided among roles and bindings. */
final class Rbac {
    private static final String CLUSTER_ROLE = "ClusterRole";
    private static final String AGGREGATE_TO = "rbac.authorization.k8s.io/aggregate-to-";

    private final List<KubeObject> objects;
    private final String defaultNamespace;
    private final Map<Subject, List<Grant>> grants = new LinkedHashMap<>();

    /** @param defaultNamespace the default for objects without a namespace */
    Rbac(List<KubeObject> objects, String defaultNamespace) {
        this.objects = objects;
        this.defaultNamespace = defaultNamespace;
        for (var object : objects) {
            switch (object.kind()) {
                case "ClusterRoleBinding" -> bind(object.tree(), "");
                case "RoleBinding" -> bind(object.tree(), namespaceOf(object));
                case CLUSTER_ROLE -> aggregate(object);
                default -> {}
            }
        }
    }

    /**
     * A role that is bound to a subject.
     *
     * @param role kind and name
     * @param namespace where it applies; "" for the whole cluster
     * @param external whether the manifest does not define the role, so that its permissions are unknown
     */
    record Grant(String role, String namespace, boolean external, List<Permission> permissions) {}

    Set<Subject> subjects() {
        return grants.keySet();
    }

    List<Grant> grants(Subject subject) {
        return grants.getOrDefault(subject, List.of());
    }

    boolean allows(Subject subject, Permission wanted) {
        return grants(subject).stream()
                .flatMap(grant -> grant.permissions().stream())
                .anyMatch(permission -> permission.covers(wanted));
    }

    boolean binds(Subject subject, String role, String namespace) {
        return grants(subject).stream()
                .anyMatch(grant -> grant.role().equals(role)
                        && (grant.namespace().isEmpty() || grant.namespace().equals(namespace)));
    }

    private void bind(JsonNode binding, String namespace) {
        var kind = binding.at("/roleRef/kind").asText();
        var name = binding.at("/roleRef/name").asText();
        var role = role(kind, name, namespace);
        var permissions = role.map(found -> permissions(found, namespace)).orElse(List.of());
        var grant = new Grant(kind + "/" + name, namespace, role.isEmpty(), permissions);
        Trees.items(binding.path("subjects")).forEach(subject -> add(subject(subject, namespace), grant));
    }

    private void aggregate(KubeObject role) {
        for (var label : role.tree().at("/metadata/labels").properties()) {
            if (label.getKey().startsWith(AGGREGATE_TO) && label.getValue().asBoolean()) {
                add(
                        new Subject(CLUSTER_ROLE, "", label.getKey().substring(AGGREGATE_TO.length())),
                        new Grant(CLUSTER_ROLE + "/" + role.name(), "", false, permissions(role, "")));
            }
        }
    }

    private void add(Subject subject, Grant grant) {
        grants.computeIfAbsent(subject, key -> new ArrayList<>()).add(grant);
    }

    private Subject subject(JsonNode subject, String bindingNamespace) {
        var kind = subject.path("kind").asText();
        var name = subject.path("name").asText();
        if (!kind.equals(Subject.SERVICE_ACCOUNT)) {
            return new Subject(kind, "", name);
        }
        var implied = bindingNamespace.isEmpty() ? defaultNamespace : bindingNamespace;
        return Subject.serviceAccount(subject.path("namespace").asText(implied), name);
    }

    private Optional<KubeObject> role(String kind, String name, String namespace) {
        return objects.stream()
                .filter(object -> object.kind().equals(kind) && object.name().equals(name))
                .filter(object ->
                        kind.equals(CLUSTER_ROLE) || namespaceOf(object).equals(namespace))
                .findFirst();
    }

    private List<Permission> permissions(KubeObject role, String namespace) {
        return Stream.concat(Stream.of(role), aggregatedBy(role))
                .flatMap(each -> Trees.items(each.tree().path("rules")))
                .flatMap(rule -> Permission.of(rule, namespace).stream())
                .toList();
    }

    private Stream<KubeObject> aggregatedBy(KubeObject role) {
        return Trees.items(role.tree().at("/aggregationRule/clusterRoleSelectors"))
                .flatMap(selector -> objects.stream()
                        .filter(object -> object.kind().equals(CLUSTER_ROLE))
                        .filter(object -> object.tree()
                                .at("/metadata/labels")
                                .properties()
                                .containsAll(selector.path("matchLabels").properties())));
    }

    private String namespaceOf(KubeObject object) {
        return object.namespace().isEmpty() ? defaultNamespace : object.namespace();
    }
}
