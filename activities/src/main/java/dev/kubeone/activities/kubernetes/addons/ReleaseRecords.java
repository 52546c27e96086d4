package dev.kubeone.activities.kubernetes.addons;

import dev.kubeone.activities.kubernetes.api.ApiNames;
import dev.kubeone.activities.kubernetes.api.Pages;
import dev.kubeone.activities.kubernetes.objects.Metadata;
import dev.kubeone.steps.kubernetes.Releases.Caller;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The Secrets in which Helm keeps a release, one for each revision. */
public record ReleaseRecords(KubernetesClient client, String namespace, String name) {
    /** On a revision that a step is working on. Annotations, because Helm copies labels to the next revision. */
    static final String RUN = "kubeone.io/run";

    static final String STEP = "kubeone.io/step";

    /** The label that the original KubeOne uses, so that releases that it installed are adopted. */
    private static final String OURS = "kubeone.k8c.io/released-by-kubeone";

    private static final String DIGEST = "kubeone.io/release-digest";
    private static final String HELM = "owner";
    private static final int KEPT = 5;

    /** @param key {@code namespace/name} */
    static ReleaseRecords of(KubernetesClient client, String key) {
        var slash = key.indexOf('/');
        return new ReleaseRecords(client, key.substring(0, slash), key.substring(slash + 1));
    }

    /** The releases that came from manifests, by namespace and name: their digest, or their state if not deployed. */
    public static Map<String, String> ofManifests(KubernetesClient client) {
        var releases = new TreeMap<String, String>();
        var newest = new HashMap<String, Integer>();
        Pages.of(client.secrets().inAnyNamespace().withLabel(HELM, "helm").withLabel(OURS))
                .map(Revision::new)
                .forEach(each -> {
                    var key = each.namespace() + "/" + each.release();
                    if (newest.merge(key, each.number(), Math::max) == each.number()) {
                        releases.put(key, state(each));
                    }
                });
        return releases;
    }

    /** The digest of a deployed revision, and the status of any other. */
    static String state(Revision revision) {
        return revision.isDeployed() ? Metadata.label(revision.secret(), DIGEST) : revision.status();
    }

    /** Oldest first. */
    List<Revision> revisions() {
        return sorted(client.secrets()
                .inNamespace(namespace)
                .withLabel(HELM, "helm")
                .withLabel("name", name)
                .list()
                .getItems());
    }

    private static List<Revision> sorted(List<Secret> secrets) {
        return secrets.stream()
                .map(Revision::new)
                .sorted(Comparator.comparingInt(Revision::number))
                .toList();
    }

    Optional<Revision> newest() {
        return revisions().stream().reduce((older, newer) -> newer);
    }

    Optional<Revision> revision(int number) {
        return Optional.ofNullable(client.secrets()
                        .inNamespace(namespace)
                        .withName("sh.helm.release.v1." + name + ".v" + number)
                        .get())
                .map(Revision::new);
    }

    /** The revisions whose objects Helm acts on next: the deployed one and the newest. */
    List<Revision> current() {
        var all = revisions();
        return all.stream()
                .filter(each -> each.isDeployed()
                        || each.number() == all.get(all.size() - 1).number())
                .filter(each -> !each.status().equals("uninstalled"))
                .toList();
    }

    /**
     * Records the step that works on a revision. Helm drops the mark whenever it writes the revision.
     *
     * @param installs whether the release is new; it is then ours even if it never gets deployed
     */
    void markInProgress(Revision revision, Caller caller, boolean installs) {
        var marked = Metadata.annotation(revision.secret(), RUN).equals(caller.run())
                && Metadata.annotation(revision.secret(), STEP).equals(caller.step());
        if (!marked) {
            var mark = Metadata.change().withAnnotation(RUN, caller.run()).withAnnotation(STEP, caller.step());
            (installs ? mark.withLabel(OURS, "") : mark).applyTo(client, revision.secret());
        }
    }

    /** Records what a deployed revision was created from, and deletes all but the last few revisions. */
    void markDeployed(Revision revision, String digest) {
        Metadata.change().withLabel(OURS, "").withLabel(DIGEST, digest).applyTo(client, revision.secret());
        var all = revisions();
        delete(all.subList(0, Math.max(0, all.size() - KEPT)));
    }

    /** Unlocks the release: Helm refuses to start while the newest revision is unfinished. */
    void markFailed(Revision revision, String description) {
        patch(revision, revision.failed(description));
    }

    void replaceManifest(Revision revision, String manifest) {
        patch(revision, revision.withManifest(manifest));
    }

    private void patch(Revision revision, String patch) {
        var context = new PatchContext.Builder()
                .withPatchType(PatchType.JSON_MERGE)
                .withFieldManager(ApiNames.MANAGER)
                .build();
        client.resource(revision.secret()).patch(context, patch);
    }

    void delete(List<Revision> revisions) {
        revisions.forEach(revision -> client.resource(revision.secret()).delete());
    }
}
