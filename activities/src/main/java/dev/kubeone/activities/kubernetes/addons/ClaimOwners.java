package dev.kubeone.activities.kubernetes.addons;

import dev.kubeone.activities.kubernetes.api.Pages;
import dev.kubeone.model.plan.Count;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** The objects whose deletion makes Kubernetes delete a PersistentVolumeClaim, directly or through other dependents. */
final class ClaimOwners {

    private static final int NAMED = 3;

    private final KubernetesClient client;

    /** By the owner's UID. */
    private final Map<String, SortedSet<String>> claims = new HashMap<>();

    /** By UID; empty if the owner no longer exists. */
    private final Map<String, Optional<HasMetadata>> owners = new HashMap<>();

    /** Reads all claims, and follows their owner references. */
    ClaimOwners(KubernetesClient client) {
        this.client = client;
        var all = Pages.of(client.persistentVolumeClaims().inAnyNamespace())
                .filter(claim -> claim.getMetadata().getDeletionTimestamp() == null)
                .toList();
        all.forEach(claim -> addOwnersOf(claim, claim));
        Pages.of(client.apps().statefulSets().inAnyNamespace())
                .filter(ClaimOwners::deletesClaims)
                .forEach(set -> all.stream().filter(claim -> isOf(set, claim)).forEach(claim -> add(set, claim)));
    }

    List<HasMetadata> all() {
        return owners.values().stream().flatMap(Optional::stream).toList();
    }

    /** Describes the claims that an object owns, or returns "". */
    String ownedBy(HasMetadata object) {
        var names = claims.getOrDefault(object.getMetadata().getUid(), new TreeSet<>());
        return names.isEmpty()
                ? ""
                : Count.of(names.size(), UserData.CLAIM) + " ("
                        + String.join(", ", names.stream().limit(NAMED).toList())
                        + (names.size() > NAMED ? ", …)" : ")");
    }

    private void addOwnersOf(HasMetadata dependent, HasMetadata claim) {
        for (var reference : dependent.getMetadata().getOwnerReferences()) {
            owners.computeIfAbsent(
                            reference.getUid(),
                            uid -> ReleaseObjects.find(
                                            client,
                                            reference.getApiVersion(),
                                            reference.getKind(),
                                            claim.getMetadata().getNamespace(),
                                            reference.getName())
                                    .filter(found ->
                                            found.getMetadata().getUid().equals(uid)))
                    .ifPresent(owner -> add(owner, claim));
        }
    }

    /** References can form a cycle. */
    private void add(HasMetadata owner, HasMetadata claim) {
        var uid = owner.getMetadata().getUid();
        owners.put(uid, Optional.of(owner));
        var namespace =
                owner.getMetadata().getNamespace() == null ? claim.getMetadata().getNamespace() + "/" : "";
        if (claims.computeIfAbsent(uid, any -> new TreeSet<>())
                .add(namespace + claim.getMetadata().getName())) {
            addOwnersOf(owner, claim);
        }
    }

    /** Its controller may not have set the owner references yet. */
    private static boolean deletesClaims(StatefulSet set) {
        var policy = set.getSpec().getPersistentVolumeClaimRetentionPolicy();
        return policy != null && "Delete".equals(policy.getWhenDeleted());
    }

    private static boolean isOf(StatefulSet set, HasMetadata claim) {
        return set.getMetadata().getNamespace().equals(claim.getMetadata().getNamespace())
                && set.getSpec().getVolumeClaimTemplates().stream()
                        .map(template -> template.getMetadata().getName() + "-"
                                + set.getMetadata().getName() + "-")
                        .anyMatch(prefix -> claim.getMetadata().getName().matches(Pattern.quote(prefix) + "\\d+"));
    }
}
