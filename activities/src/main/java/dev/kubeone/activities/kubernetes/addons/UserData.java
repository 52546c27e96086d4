package dev.kubeone.activities.kubernetes.addons;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.activities.kubernetes.api.ParallelQueries;
import dev.kubeone.activities.kubernetes.objects.ApplySet;
import dev.kubeone.activities.kubernetes.objects.SetMembers;
import dev.kubeone.activities.kubernetes.pods.PodDiagnosis;
import dev.kubeone.model.plan.Count;
import io.fabric8.kubernetes.api.model.APIResourceList;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the user data that deleting an object would destroy. */
final class UserData {
    static final String CLAIM = "PersistentVolumeClaim";
    static final String DEFINITION = "CustomResourceDefinition";
    static final String NAMESPACE = "Namespace";
    private static final String VOLUME = "PersistentVolume";

    /** The kinds that can have user data without owning a claim, in the form of {@link ApplySet#kind}. Each may contain the ones before it. */
    static final List<String> KINDS = List.of(CLAIM, VOLUME, DEFINITION + ".apiextensions.k8s.io", NAMESPACE);

    /** Beyond this many objects of a kind, the rest is counted without being read. */
    private static final long PAGE = 500;

    /** Kinds that Kubernetes and controllers create in a namespace for internal use. */
    private static final Set<String> TRANSIENT_KINDS =
            Set.of("Event", "Event.events.k8s.io", "Lease.coordination.k8s.io");

    private static final Set<String> IN_EVERY_NAMESPACE =
            Set.of("ServiceAccount/default", "ConfigMap/kube-root-ca.crt");

    /** This API stores nothing, and is unavailable whenever metrics-server is. */
    private static final String METRICS = "metrics.k8s.io";

    private final KubernetesClient client;
    private final ClaimOwners owners;

    UserData(KubernetesClient client) {
        this.client = client;
        this.owners = new ClaimOwners(client);
    }

    /** Returns the objects that can have user data and match a selector, and all that own a claim. */
    List<HasMetadata> holders(String selector) {
        return Stream.concat(
                        SetMembers.labelled(client, KINDS, List.of(selector)).stream(),
                        owners.all().stream().filter(owner -> !isPossibleIn(owner)))
                .toList();
    }

    static boolean isPossibleIn(HasMetadata object) {
        return KINDS.contains(ApplySet.kind(object));
    }

    /**
     * Describes the data, or returns "" if there is certainly none.
     *
     * @param deleted UIDs of objects that are deleted anyway; neither they nor the objects that they own count
     */
    String in(HasMetadata object, Set<String> deleted) {
        if (!isPossibleIn(object)) {
            return owners.ownedBy(object);
        }
        try {
            return switch (object.getKind()) {
                case DEFINITION -> orOwned(object, customResources(object, deleted));
                case NAMESPACE -> orOwned(object, contents(object.getMetadata().getName(), deleted));
                default -> volume(object);
            };
        } catch (KubernetesClientException e) {
            if (Thread.currentThread().isInterrupted()) {
                throw e;
            }
            return unknown(
                    e.getStatus() == null ? e.getMessage() : e.getStatus().getMessage());
        }
    }

    private String orOwned(HasMetadata object, String contents) {
        return contents.isEmpty() ? owners.ownedBy(object) : contents;
    }

    private static String unknown(@Nullable String reason) {
        return "contents that could not be checked (" + PodDiagnosis.brief(String.valueOf(reason)) + ")";
    }

    private String volume(HasMetadata object) {
        var spec = client.getKubernetesSerialization()
                .convertValue(object, JsonNode.class)
                .path("spec");
        var size = spec.at(object.getKind().equals(CLAIM) ? "/resources/requests/storage" : "/capacity/storage");
        return "a volume of " + size.asText();
    }

    private String customResources(HasMetadata object, Set<String> deleted) {
        var spec = client.getKubernetesSerialization()
                .convertValue(object, CustomResourceDefinition.class)
                .getSpec();
        var version = spec.getVersions().stream()
                .filter(each -> Boolean.TRUE.equals(each.getServed()))
                .max(Comparator.comparing(each -> Boolean.TRUE.equals(each.getStorage())));
        if (version.isEmpty()) {
            return unknown("no version is served");
        }
        var kind = spec.getNames().getKind();
        var page = list(
                kind,
                "/apis/" + spec.getGroup() + "/" + version.get().getName() + "/"
                        + spec.getNames().getPlural());
        var count = count(List.of(page), deleted).getOrDefault(kind, 0L);
        return count == 0 ? "" : Count.of(count, kind + " object");
    }

    private String contents(String namespace, Set<String> deleted) {
        var versions = new ArrayList<>(List.of("v1"));
        client.getApiGroups().getGroups().stream()
                .filter(group -> !group.getName().equals(METRICS))
                .forEach(group -> group.getVersions().forEach(version -> versions.add(version.getGroupVersion())));
        // A group may serve some kinds in only one of its versions.
        var paths = new TreeMap<String, String>();
        ParallelQueries.map(versions, version -> paths(version, namespace))
                .forEach(found -> found.forEach(paths::putIfAbsent));
        paths.keySet().removeAll(TRANSIENT_KINDS);
        var pages =
                ParallelQueries.map(paths.entrySet(), each -> list(each.getKey().split("\\.", 2)[0], each.getValue()));
        var counts = count(pages, deleted);
        var total = counts.values().stream().mapToLong(Long::longValue).sum();
        return total == 0
                ? ""
                : Count.of(total, "other object")
                        + counts.entrySet().stream()
                                .map(each -> each.getValue() + " " + each.getKey())
                                .collect(Collectors.joining(", ", " (", ")"));
    }

    /** By kind, the paths of the collections that deleting a namespace deletes. */
    private Map<String, String> paths(String version, String namespace) {
        var group = version.contains("/") ? "." + version.substring(0, version.indexOf('/')) : "";
        var base = (group.isEmpty() ? "/api/" : "/apis/") + version;
        var paths = new TreeMap<String, String>();
        get(base, APIResourceList.class).getResources().stream()
                .filter(each -> Boolean.TRUE.equals(each.getNamespaced())
                        && !each.getName().contains("/"))
                .filter(each -> each.getVerbs().containsAll(List.of("list", "delete")))
                .forEach(each ->
                        paths.put(each.getKind() + group, base + "/namespaces/" + namespace + "/" + each.getName()));
        return paths;
    }

    /** @param unread the number of objects after the first page */
    private record Page(String kind, List<ObjectMeta> objects, long unread) {}

    private Page list(String kind, String path) {
        var list = get(path + "?limit=" + PAGE, JsonNode.class);
        var objects = list.path("items")
                .valueStream()
                .map(item -> client.getKubernetesSerialization().convertValue(item.path("metadata"), ObjectMeta.class))
                .toList();
        var more = !list.at("/metadata/continue").asText().isEmpty();
        return new Page(
                kind, objects, more ? list.at("/metadata/remainingItemCount").asLong(1) : 0);
    }

    private <T> T get(String path, Class<T> type) {
        String body;
        try {
            body = client.raw(path);
        } catch (KubernetesClientException e) {
            throw e.getCode() > 0 ? new KubernetesClientException("GET " + path + " returned " + e.getCode(), e) : e;
        }
        if (body == null) {
            throw new KubernetesClientException("GET " + path + " returned 404");
        }
        return client.getKubernetesSerialization().unmarshal(body, type);
    }

    /** Counts, by kind, the objects that would not otherwise be deleted. */
    private static Map<String, Long> count(List<Page> pages, Set<String> deleted) {
        var gone = withDependents(pages, deleted);
        var counts = new TreeMap<String, Long>();
        for (var page : pages) {
            var staying = page.unread()
                    + page.objects().stream()
                            .filter(each -> !gone.contains(each.getUid()) && each.getDeletionTimestamp() == null)
                            .filter(each -> !IN_EVERY_NAMESPACE.contains(page.kind() + "/" + each.getName()))
                            .count();
            if (staying > 0) {
                counts.merge(page.kind(), staying, Long::sum);
            }
        }
        return counts;
    }

    /** Adds what Kubernetes deletes along with these objects. A claim always counts as data. */
    private static Set<String> withDependents(List<Page> pages, Set<String> deleted) {
        var gone = new HashSet<>(deleted);
        var candidates = objects(pages, kind -> !kind.equals(CLAIM));
        var grew = true;
        while (grew) {
            grew = gone.addAll(candidates.stream()
                    .filter(each -> !each.getOwnerReferences().isEmpty()
                            && each.getOwnerReferences().stream().allMatch(owner -> gone.contains(owner.getUid())))
                    .map(ObjectMeta::getUid)
                    .toList());
        }
        // Endpoints have no owner reference to their Service.
        var services = objects(pages, "Service"::equals).stream()
                .filter(each -> gone.contains(each.getUid()))
                .map(ObjectMeta::getName)
                .toList();
        objects(pages, "Endpoints"::equals).stream()
                .filter(each -> services.contains(each.getName()))
                .forEach(each -> gone.add(each.getUid()));
        return gone;
    }

    private static List<ObjectMeta> objects(List<Page> pages, Predicate<String> kind) {
        return pages.stream()
                .filter(page -> kind.test(page.kind()))
                .flatMap(page -> page.objects().stream())
                .toList();
    }
}
