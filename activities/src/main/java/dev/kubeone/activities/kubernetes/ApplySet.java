package dev.kubeone.activities.kubernetes;

import dev.kubeone.catalog.components.Component;
import dev.kubeone.catalog.components.ComponentCatalog;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The inventory of a set, kept in the cluster as Kubernetes' ApplySet specification says (KEP-3659): a parent object that
 * names the kinds of all members, and one label on each of them.
 */
final class ApplySet {
    /** On parents: what is ours among them, and by which name. */
    static final String NAME_LABEL = "kubeone.io/component";

    private static final String ID_LABEL = "applyset.kubernetes.io/id";
    private static final String MEMBER_LABEL = "applyset.kubernetes.io/part-of";
    private static final String TOOL = "applyset.kubernetes.io/tooling";
    private static final String KINDS = "applyset.kubernetes.io/contains-group-kinds";

    /** What KubeOne marks the objects of an addon with; those of a cluster that it made are members, too. */
    private static final String KUBEONE_LABEL = "kubeone.io/addon";

    /** What members of any set have one of. */
    static final List<String> MARKS = List.of(MEMBER_LABEL, KUBEONE_LABEL);

    /** KubeOne's name for the files beside the folders is none. */
    private static final String ROOT = "user-addons";

    private final KubernetesClient client;
    private final String name;
    private final String parent;

    ApplySet(KubernetesClient client, String name) {
        this.client = client;
        this.name = name;
        this.parent = "kubeone-" + name;
    }

    /** Says on an object that it is a member. */
    void mark(HasMetadata object) {
        var labels = new HashMap<String, String>();
        if (object.getMetadata().getLabels() != null) {
            labels.putAll(object.getMetadata().getLabels());
        }
        labels.put(MEMBER_LABEL, id());
        object.getMetadata().setLabels(labels);
    }

    /** Kinds of which there may be members, as the parent has them: "ConfigMap", "Deployment.apps". */
    Set<String> kinds() {
        var found = parentObject().get();
        var kinds = found == null || found.getMetadata().getAnnotations() == null
                ? ""
                : found.getMetadata().getAnnotations().getOrDefault(KINDS, "");
        return new TreeSet<>(kinds.isEmpty() ? List.of() : List.of(kinds.split(",")));
    }

    static String kind(HasMetadata object) {
        var group =
                object.getApiVersion().contains("/") ? object.getApiVersion().split("/")[0] : "";
        return object.getKind() + (group.isEmpty() ? "" : "." + group);
    }

    /** Before objects of a new kind are made, and when the last of a kind is gone. */
    void write(Collection<String> kinds) {
        var object = new ConfigMapBuilder()
                .withNewMetadata()
                .withName(parent)
                .withNamespace(Fabric8ClusterApi.SYSTEM)
                .withLabels(Map.of(ID_LABEL, id(), NAME_LABEL, name))
                .withAnnotations(Map.of(TOOL, "kubeone/v1", KINDS, String.join(",", new TreeSet<>(kinds))))
                .endMetadata()
                .build();
        client.resource(object)
                .fieldManager(Fabric8ClusterApi.MANAGER)
                .forceConflicts()
                .serverSideApply();
    }

    void delete() {
        parentObject().delete();
    }

    /**
     * Whether an object of the cluster is a member. "kubectl expose" and others copy the labels of one to what they make, and
     * that is nobody's to delete here.
     */
    boolean has(HasMetadata object) {
        var labels = object.getMetadata().getLabels();
        if (labels == null) {
            return false;
        }
        return labels.containsKey(MEMBER_LABEL)
                ? id().equals(labels.get(MEMBER_LABEL)) && isAppliedByUs(object)
                : kubeoneName().equals(labels.get(KUBEONE_LABEL));
    }

    /** Whether we have applied the object as a member of any set. */
    static boolean isMember(HasMetadata object) {
        return !Metadata.label(object, MEMBER_LABEL).isEmpty() && isAppliedByUs(object);
    }

    static boolean isAppliedByUs(HasMetadata object) {
        return object.getMetadata().getManagedFields().stream()
                .anyMatch(entry -> Fabric8ClusterApi.MANAGER.equals(entry.getManager()));
    }

    /** The change that removes an object from its set. */
    static Metadata leave() {
        return Metadata.change().withLabel(MEMBER_LABEL, null).withLabel(KUBEONE_LABEL, null);
    }

    /** The members among these objects that are ours to delete, each once. */
    List<HasMetadata> prunable(List<HasMetadata> objects) {
        var seen = new HashSet<String>();
        return objects.stream()
                .filter(this::has)
                .filter(object -> object.getMetadata().getDeletionTimestamp() == null)
                .filter(object -> !isCreatedByOthers(object))
                .filter(object -> seen.add(object.getMetadata().getUid()))
                .toList();
    }

    /** The same of several sets, from the cluster. */
    static List<HasMetadata> prunable(KubernetesClient client, List<ApplySet> sets) {
        var kinds = new TreeSet<String>();
        ParallelQueries.map(sets, ApplySet::kinds).forEach(kinds::addAll);
        var there = SetMembers.of(client, kinds);
        return sets.stream().flatMap(set -> set.prunable(there).stream()).toList();
    }

    /** Those of the named objects that are prunable members of any set. */
    static List<HasMetadata> named(KubernetesClient client, Set<String> ids) {
        if (ids.isEmpty()) {
            return List.of();
        }
        var sets =
                client
                        .configMaps()
                        .inNamespace(Fabric8ClusterApi.SYSTEM)
                        .withLabel(NAME_LABEL)
                        .list()
                        .getItems()
                        .stream()
                        .map(parent -> new ApplySet(client, Metadata.label(parent, NAME_LABEL)))
                        .toList();
        return prunable(client, sets).stream()
                .filter(object -> ids.contains(Metadata.id(object)))
                .toList();
    }

    /** A component may set fields of an object that it did not create; that object is not deleted with it. */
    private static boolean isCreatedByOthers(HasMetadata object) {
        var annotations = object.getMetadata().getAnnotations();
        return annotations != null && annotations.containsKey("kubeone.io/made-by");
    }

    private String kubeoneName() {
        return name.equals(ROOT)
                ? ""
                : ComponentCatalog.bundled().find(name).map(Component::kubeone).orElse(name);
    }

    private Resource<ConfigMap> parentObject() {
        return client.configMaps().inNamespace(Fabric8ClusterApi.SYSTEM).withName(parent);
    }

    /** As the specification makes it of the parent's name, namespace, kind and group. */
    private String id() {
        try {
            var text = parent + "." + Fabric8ClusterApi.SYSTEM + ".ConfigMap.";
            var digest = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
            return "applyset-" + Base64.getUrlEncoder().withoutPadding().encodeToString(digest) + "-v1";
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }
}
