package dev.kubeone.activities.kubernetes.addons;

import dev.kubeone.activities.kubernetes.addons.ReleaseObjects.Live;
import dev.kubeone.activities.kubernetes.api.ApiCalls;
import dev.kubeone.activities.kubernetes.api.ApiNames;
import dev.kubeone.activities.kubernetes.objects.AnyName;
import dev.kubeone.activities.kubernetes.objects.ApplySet;
import dev.kubeone.activities.kubernetes.objects.Metadata;
import dev.kubeone.activities.kubernetes.objects.ObjectComparison;
import dev.kubeone.catalog.objects.KubeObject;
import dev.kubeone.steps.kubernetes.Pruned;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps Helm from deleting user data and the objects of addons, and prunes in its place. */
record ReleasePruning(KubernetesClient client, Set<String> deleteData) {
    private static final Logger LOG = LoggerFactory.getLogger(ReleasePruning.class);
    /** The kind of a document that cannot be parsed is unknown, so it is kept if it mentions one of these anywhere. */
    private static final Set<String> DATA_KINDS = Set.of("PersistentVolume", "Namespace", "CustomResourceDefinition");

    private static final Set<String> HELM_MANAGERS = Set.of("java", "helm");

    /** Before an upgrade. The chart may no longer contain these objects, and Helm would delete them. */
    void protect(String release, List<Revision> current, Set<String> wantedByAddons) {
        new UserData(client)
                .holders(HelmOwnership.SELECTOR).stream()
                        .filter(object -> HelmOwnership.owner(object).equals(release))
                        .forEach(object -> ReleaseObjects.protect(client, object));
        for (var revision : current) {
            var named = revision.manifest().objects().stream()
                    .filter(each -> wantedByAddons.contains(each.kind() + "/" + each.name())
                            || wantedByAddons.contains(
                                    each.kind() + "/" + revision.namespaceOf(each) + "/" + each.name()))
                    .toList();
            ReleaseObjects.live(client, revision, named).forEach(live -> ReleaseObjects.protect(client, live.object()));
        }
    }

    /**
     * After an install or upgrade, prunes what Helm left: the protected objects that the chart no longer contains, and the
     * objects that only a failed or interrupted revision created.
     */
    Pruned afterDeployment(List<Revision> earlier, Revision deployed, Set<String> wantedByAddons) {
        if (!deployed.manifest().unreadable().isEmpty()) {
            // Any object may still be in the chart.
            return Pruned.NOTHING;
        }
        // The last revision that had an object decides on it.
        var missing = new LinkedHashMap<String, Live>();
        earlier.stream()
                .flatMap(revision -> ReleaseObjects.live(client, revision, missingIn(deployed, revision)).stream())
                .forEach(live -> missing.put(live.object().getMetadata().getUid(), live));
        var dropped = missing.values().stream()
                .filter(live ->
                        live.isDeletable() && deployed.find(live.object()).isEmpty())
                .filter(live -> live.revision().status().equals("failed") || ReleaseObjects.isProtected(live.object()))
                .map(Live::object)
                .filter(object -> !HelmOwnership.owner(object).isEmpty() && !Pruner.isKept(object))
                .toList();
        var pruner = new Pruner(client, deleteData);
        return pruner.carryOut(pruner.decide(withoutAddons(dropped, wantedByAddons), Set.of()));
    }

    private static List<KubeObject> missingIn(Revision deployed, Revision earlier) {
        var keys = deployed.manifest().objects().stream().map(KubeObject::key).collect(Collectors.toSet());
        return earlier.manifest().objects().stream()
                .filter(object -> !keys.contains(object.key()))
                .toList();
    }

    /** Before an uninstall, which deletes whatever the stored manifest lists: removes the objects that stay from it. */
    Pruned beforeUninstall(ReleaseRecords records, List<Revision> revisions) {
        var newest = revisions.get(revisions.size() - 1);
        var live = ReleaseObjects.live(client, newest).stream()
                .filter(Live::isDeletable)
                .toList();
        var pruner = new Pruner(client, deleteData);
        var decisions = pruner.decide(
                withoutAddons(live.stream().map(Live::object).toList(), Set.of()),
                revisions.stream()
                        .map(each -> each.secret().getMetadata().getUid())
                        .collect(Collectors.toSet()));
        var kept = pruner.markSurvivors(decisions);
        var deleted = Pruner.deleted(decisions);
        var withData = Stream.concat(
                        DATA_KINDS.stream(),
                        new ClaimOwners(client)
                                .all().stream()
                                        .filter(owner -> HelmOwnership.owner(owner)
                                                .equals(newest.namespace() + "/" + newest.release()))
                                        .map(HasMetadata::getKind))
                .toList();
        var documents = Stream.concat(
                        live.stream()
                                .filter(each -> deleted.contains(
                                        each.object().getMetadata().getUid()))
                                .map(each -> each.stored().json()),
                        newest.manifest().unreadable().stream()
                                .filter(text -> withData.stream().noneMatch(text::contains)))
                .toList();
        if (documents.size()
                < newest.manifest().objects().size()
                        + newest.manifest().unreadable().size()) {
            records.replaceManifest(
                    newest,
                    documents.stream().map(text -> "---\n" + text + "\n").collect(Collectors.joining()));
        }
        return new Pruned(deleted.size(), kept);
    }

    /** Hands the objects that an addon contains over to it, and returns the others. */
    private List<HasMetadata> withoutAddons(List<HasMetadata> objects, Set<String> wantedByAddons) {
        var others = new ArrayList<HasMetadata>();
        for (var object : objects) {
            if (ApplySet.isMember(object) || wantedByAddons.contains(Metadata.id(object))) {
                dropChartFields(object);
                ReleaseObjects.unprotect(object, HelmOwnership.revoke(object)).applyTo(client, object);
            } else {
                others.add(object);
            }
        }
        return others;
    }

    /**
     * A workload would otherwise run the chart's containers beside the addon's. Helm's fields become those of a server-side
     * apply, so that the next apply removes the ones that it does not set. Other kinds keep their fields: the chart may have
     * generated the values of a Secret.
     */
    private void dropChartFields(HasMetadata object) {
        var managers = object.getMetadata().getManagedFields();
        var helm = IntStream.range(0, managers.size())
                .filter(n -> HELM_MANAGERS.contains(managers.get(n).getManager())
                        && managers.get(n).getSubresource() == null)
                .findFirst();
        if (!object.getApiVersion().startsWith("apps/") || helm.isEmpty()) {
            return;
        }
        // An addon that depends on the release has not been applied yet; its apply does the rest.
        var applied = ApplySet.isAppliedByUs(object);
        var manager = ApiNames.MANAGER + (applied ? "-chart" : "");
        var path = "/metadata/managedFields/" + helm.getAsInt();
        var patch = List.of(
                Map.of(
                        "op",
                        "test",
                        "path",
                        path + "/manager",
                        "value",
                        managers.get(helm.getAsInt()).getManager()),
                Map.of("op", "replace", "path", path + "/manager", "value", manager),
                Map.of("op", "replace", "path", path + "/operation", "value", "Apply"));
        AnyName.resource(client, object)
                .patch(
                        PatchContext.of(PatchType.JSON),
                        client.getKubernetesSerialization().asJson(patch));
        if (applied) {
            applyNothing(object, manager);
        }
    }

    private void applyNothing(HasMetadata object, String manager) {
        var empty = new GenericKubernetesResourceBuilder()
                .withApiVersion(object.getApiVersion())
                .withKind(object.getKind())
                .withNewMetadata()
                .withName(object.getMetadata().getName())
                .withNamespace(object.getMetadata().getNamespace())
                .endMetadata()
                .build();
        try {
            AnyName.apply(client, empty, new PatchContext.Builder().withFieldManager(manager));
        } catch (KubernetesClientException e) {
            if (e.getCode() != ApiCalls.UNPROCESSABLE) {
                throw e;
            }
            LOG.warn(
                    "{} keeps the fields of its former chart: it is not valid without them",
                    ObjectComparison.title(object));
        }
    }
}
