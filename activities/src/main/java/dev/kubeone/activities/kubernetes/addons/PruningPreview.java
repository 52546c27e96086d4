package dev.kubeone.activities.kubernetes.addons;

import dev.kubeone.activities.kubernetes.api.ParallelQueries;
import dev.kubeone.activities.kubernetes.objects.AnyName;
import dev.kubeone.activities.kubernetes.objects.ApplySet;
import dev.kubeone.activities.kubernetes.objects.Metadata;
import dev.kubeone.model.facts.Leftover;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Determines what a run would prune, in pruning order: sets first, then Helm releases. Changes nothing. */
final class PruningPreview {
    private final KubernetesClient client;
    private final Set<String> wanted;
    private final Set<String> deleteData;
    private final Pruner pruner;

    /** @param wanted the objects in the cluster that a set of the manifest contains */
    PruningPreview(KubernetesClient client, List<HasMetadata> wanted, Set<String> deleteData) {
        this.client = client;
        this.wanted = wanted.stream().map(PruningPreview::uid).collect(Collectors.toSet());
        this.deleteData = deleteData;
        this.pruner = new Pruner(client, deleteData);
    }

    /**
     * @param sets the kinds that an apply searches, by set
     * @param members of any set, as {@code SetMembers} lists them
     */
    List<Leftover> leftovers(Map<String, Set<String>> sets, List<HasMetadata> members, List<String> uninstalled) {
        var named = namedInDeleteData();
        var ownership = new HelmOwnership(client);
        var owners = new HashMap<String, String>();
        var objects = new ArrayList<HasMetadata>();
        BiConsumer<String, HasMetadata> add = (owner, object) -> {
            if (isUnwanted(object) && owners.putIfAbsent(uid(object), owner) == null) {
                objects.add(object);
            }
        };
        sets.forEach((name, kinds) -> new ApplySet(client, name)
                .prunable(members).stream()
                        .filter(object -> kinds.contains(ApplySet.kind(object)))
                        .forEach(object -> add.accept(name, object)));
        named.stream()
                .filter(object -> Pruner.isKept(object) && !ownership.isInRelease(object))
                .forEach(object -> add.accept("", object));
        var decisions = pruner.decideUnlessReleased(objects);
        var leftovers = new ArrayList<Leftover>();
        decisions.forEach(each -> leftovers.add(each.leftover(owners.getOrDefault(uid(each.object()), ""))));
        var deleted = new HashSet<>(Pruner.deleted(decisions));
        uninstalled.forEach(release -> leftovers.addAll(ofUninstalled(release, deleted)));
        named.stream()
                .filter(object -> ownership.isInRelease(object) && !uninstalled.contains(HelmOwnership.owner(object)))
                .flatMap(object -> pruner.decide(List.of(object), deleted).stream())
                .filter(each -> !each.contents().isEmpty())
                .forEach(each -> leftovers.add(each.leftover(HelmOwnership.owner(each.object()))));
        return leftovers;
    }

    /** @param deleted is extended by what the release's uninstallation deletes */
    private List<Leftover> ofUninstalled(String release, Set<String> deleted) {
        var records = ReleaseRecords.of(client, release);
        var revisions = records.revisions();
        if (revisions.isEmpty()) {
            return List.of();
        }
        revisions.forEach(revision -> deleted.add(uid(revision.secret())));
        var objects = ReleaseObjects.live(client, revisions.get(revisions.size() - 1)).stream()
                .filter(ReleaseObjects.Live::isDeletable)
                .map(ReleaseObjects.Live::object)
                .filter(this::isUnwanted)
                .toList();
        var decisions = pruner.decide(objects, deleted);
        deleted.addAll(Pruner.deleted(decisions));
        return decisions.stream()
                .filter(each -> !each.contents().isEmpty())
                .map(each -> each.leftover(release))
                .toList();
    }

    private List<HasMetadata> namedInDeleteData() {
        var byKind = new TreeSet<>(deleteData)
                .stream()
                        .collect(Collectors.partitioningBy(id -> UserData.KINDS.stream()
                                .anyMatch(kind -> id.startsWith(kind.split("\\.", 2)[0] + "/"))));
        var others = byKind.getOrDefault(false, List.of());
        var owners = others.isEmpty() ? List.<HasMetadata>of() : new ClaimOwners(client).all();
        return Stream.concat(
                        ParallelQueries.map(byKind.getOrDefault(true, List.of()), this::find).stream()
                                .flatMap(Optional::stream),
                        owners.stream()
                                .filter(owner -> others.contains(Metadata.id(owner)))
                                .sorted(Comparator.comparing(Metadata::id)))
                .filter(object -> isUnwanted(object) && object.getMetadata().getDeletionTimestamp() == null)
                .toList();
    }

    private Optional<HasMetadata> find(String id) {
        var parts = id.split("/", -1);
        var version = parts[0].equals(UserData.DEFINITION) ? "apiextensions.k8s.io/v1" : "v1";
        var resources = client.genericKubernetesResources(version, parts[0]);
        return Optional.ofNullable(
                parts.length == 2
                        ? resources.withName(AnyName.escaped(parts[1])).get()
                        : resources
                                .inNamespace(parts[1])
                                .withName(AnyName.escaped(parts[2]))
                                .get());
    }

    private boolean isUnwanted(HasMetadata object) {
        return !wanted.contains(uid(object));
    }

    private static String uid(HasMetadata object) {
        return object.getMetadata().getUid();
    }
}
