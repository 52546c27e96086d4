package dev.kubeone.activities.kubernetes.objects;

import dev.kubeone.activities.kubernetes.api.ApiNames;
import dev.kubeone.activities.kubernetes.api.ParallelQueries;
import dev.kubeone.catalog.components.Component;
import dev.kubeone.catalog.components.ComponentCatalog;
import dev.kubeone.model.digest.Sha256;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The inventory of a set, stored in the cluster according to the ApplySet specification (KEP-3659): a parent object
 * that lists the kinds of all members, and a label on each member.
 */
public final class ApplySet {
    /** The label that identifies KubeOne's parent objects and contains the set's name. */
    public static final String NAME_LABEL = "kubeone.io/component";

    private static final String ID_LABEL = "applyset.kubernetes.io/id";
    private static final String MEMBER_LABEL = "applyset.kubernetes.io/part-of";
    private static final String TOOL = "applyset.kubernetes.io/tooling";
    private static final String KINDS = "applyset.kubernetes.io/contains-group-kinds";

    /**
     * The label that the original KubeOne puts on addon objects. In clusters that it created, these objects are members
     * too.
     */
    public static final String KUBEONE_LABEL = "kubeone.io/addon";

    /** Every member of any set has one of these labels. */
    static final List<String> MARKS = List.of(MEMBER_LABEL, KUBEONE_LABEL);

    /** The set of files in the root of the addons directory, for which the original KubeOne uses an empty name. */
    private static final String ROOT = "user-addons";

    private final KubernetesClient client;
    private final String name;
    private final String parent;

    public ApplySet(KubernetesClient client, String name) {
        this.client = client;
        this.name = name;
        this.parent = "kubeone-" + name;
    }

    /** Labels an object as a member. */
    public void mark(HasMetadata object) {
        var labels = new HashMap<String, String>();
        if (object.getMetadata().getLabels() != null) {
            labels.putAll(object.getMetadata().getLabels());
        }
        labels.put(MEMBER_LABEL, id());
        object.getMetadata().setLabels(labels);
    }

    /**
     * Returns the kinds that members may have, such as "ConfigMap" and "Deployment.apps". A set without a parent can only
     * have members that the original KubeOne applied.
     */
    public Set<String> kinds() {
        var found = parentObject().get();
        if (found == null) {
            return new TreeSet<>(KubeOneObjects.USUAL_KINDS);
        }
        var kinds = Metadata.annotation(found, KINDS);
        return new TreeSet<>(kinds.isEmpty() ? List.of() : List.of(kinds.split(",")));
    }

    public static String kind(HasMetadata object) {
        var group =
                object.getApiVersion().contains("/") ? object.getApiVersion().split("/")[0] : "";
        return object.getKind() + (group.isEmpty() ? "" : "." + group);
    }

    /** Call before creating objects of a new kind, and after deleting the last object of a kind. */
    public void write(Collection<String> kinds) {
        var object = new ConfigMapBuilder()
                .withNewMetadata()
                .withName(parent)
                .withNamespace(ApiNames.SYSTEM)
                .withLabels(Map.of(ID_LABEL, id(), NAME_LABEL, name))
                .withAnnotations(Map.of(TOOL, "kubeone/v1", KINDS, String.join(",", new TreeSet<>(kinds))))
                .endMetadata()
                .build();
        client.resource(object).fieldManager(ApiNames.MANAGER).forceConflicts().serverSideApply();
    }

    public void delete() {
        parentObject().delete();
    }

    /**
     * Returns whether a live object is a member. Operators and commands such as "kubectl expose" copy a member's
     * labels to new objects, which must not be pruned.
     */
    public boolean has(HasMetadata object) {
        var labels = object.getMetadata().getLabels();
        if (labels == null) {
            return false;
        }
        return labels.containsKey(MEMBER_LABEL)
                ? id().equals(labels.get(MEMBER_LABEL)) && isAppliedByUs(object)
                : kubeoneName().equals(labels.get(KUBEONE_LABEL)) && KubeOneObjects.isUntouched(object);
    }

    /** Whether we have applied the object as a member of any set. */
    public static boolean isMember(HasMetadata object) {
        return !Metadata.label(object, MEMBER_LABEL).isEmpty() && isAppliedByUs(object);
    }

    /** Whether the object has the label of an addon of the original KubeOne, and is not yet in a set. */
    static boolean isKubeOnes(HasMetadata object) {
        var labels = object.getMetadata().getLabels();
        return labels != null && labels.containsKey(KUBEONE_LABEL) && !labels.containsKey(MEMBER_LABEL);
    }

    public static boolean isAppliedByUs(HasMetadata object) {
        return object.getMetadata().getManagedFields().stream()
                .anyMatch(entry -> ApiNames.MANAGER.equals(entry.getManager()));
    }

    /** The change that removes an object from its set. */
    public static Metadata leave() {
        return Metadata.change().withLabel(MEMBER_LABEL, null).withLabel(KUBEONE_LABEL, null);
    }

    /** Returns the members among these objects that can be pruned, without duplicates. */
    public List<HasMetadata> prunable(List<HasMetadata> objects) {
        var seen = new HashSet<String>();
        return objects.stream()
                .filter(this::has)
                .filter(object -> object.getMetadata().getDeletionTimestamp() == null)
                .filter(object -> !isCreatedByOthers(object))
                .filter(object -> seen.add(object.getMetadata().getUid()))
                .toList();
    }

    /** Lists the prunable members of several sets. */
    public static List<HasMetadata> prunable(KubernetesClient client, List<ApplySet> sets) {
        var kinds = new TreeSet<String>();
        ParallelQueries.map(sets, ApplySet::kinds).forEach(kinds::addAll);
        var there = SetMembers.of(client, kinds);
        return sets.stream().flatMap(set -> set.prunable(there).stream()).toList();
    }

    /** Returns the named objects that are prunable members of any set. */
    public static List<HasMetadata> named(KubernetesClient client, Set<String> ids) {
        if (ids.isEmpty()) {
            return List.of();
        }
        var sets = client.configMaps().inNamespace(ApiNames.SYSTEM).withLabel(NAME_LABEL).list().getItems().stream()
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
        return client.configMaps().inNamespace(ApiNames.SYSTEM).withName(parent);
    }

    /** Derives the ID from the parent's name, namespace, kind and group, as the specification defines. */
    private String id() {
        var text = parent + "." + ApiNames.SYSTEM + ".ConfigMap.";
        var digest = Sha256.create().digest(text.getBytes(StandardCharsets.UTF_8));
        return "applyset-" + Base64.getUrlEncoder().withoutPadding().encodeToString(digest) + "-v1";
    }
}
