package dev.kubeone.activities.kubernetes.addons;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.activities.charts.Charts;
import dev.kubeone.activities.kubernetes.api.ApiCalls;
import dev.kubeone.activities.kubernetes.objects.Metadata;
import dev.kubeone.helm.HelmClient;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.steps.kubernetes.Pruned;
import dev.kubeone.steps.kubernetes.Releases;
import dev.kubeone.steps.kubernetes.Releases.Transfers;
import dev.kubeone.steps.operation.Operation;
import dev.kubeone.transfer.http.Http;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Optional;
import java.util.Set;

/** Implements {@link Releases} with the Fabric8 client and Helm. */
public record Fabric8Releases(ApiCalls api) implements Releases {
    private static final Finished UNCHANGED = new Finished(new Result(false, Pruned.NOTHING));
    private static final Charts CHARTS = new Charts(Http.ofProcess());

    @Override
    public Optional<String> heldBy(String namespace, String name) {
        return api.call(
                "read Helm release " + namespace + "/" + name,
                client -> new ReleaseRecords(client, namespace, name)
                        .newest()
                        .filter(newest -> newest.isUnfinished() && !newest.isOurs())
                        .map(Fabric8Releases::holder));
    }

    @Override
    public Optional<JsonNode> unmanagedValues(String namespace, String name) {
        return api.call(
                "read Helm release " + namespace + "/" + name,
                client -> new ReleaseRecords(client, namespace, name)
                        .revisions().stream()
                                .filter(Revision::isDeployed)
                                .reduce((older, newer) -> newer)
                                // KubeOne has the same field manager, but records no digest.
                                .filter(deployed -> !deployed.isOurs()
                                        || ReleaseRecords.state(deployed).isEmpty())
                                .map(Revision::values));
    }

    private static String holder(Revision revision) {
        return "revision " + revision.number() + " is " + revision.status() + ", written by "
                + revision.writer()
                        .map(writer -> "\"" + writer.getManager() + "\" at " + writer.getTime())
                        .orElse("an unknown client");
    }

    @Override
    public Operation apply(Release release, String digest, Transfers transfers, Caller caller) {
        var key = release.namespace() + "/" + release.name();
        var what = "deploy Helm release " + key;
        var state =
                api.call(what, client -> ReleaseRecords.of(client, key).newest().map(ReleaseRecords::state));
        if (state.equals(Optional.of(digest))) {
            return UNCHANGED;
        }
        var chart = CHARTS.of(release);
        var deployment = api.call(what, client -> {
            var records = ReleaseRecords.of(client, key);
            records.newest()
                    .filter(Revision::isUnfinished)
                    .ifPresent(unfinished -> takeOver(records, unfinished, what, caller));
            return ReleaseDeployment.prepare(client, release, chart, digest, transfers);
        });
        return new HelmOperation(api, what, key, caller, deployment);
    }

    /** Only one run at a time works on a cluster, so an unfinished revision of ours has been abandoned. */
    private static void takeOver(ReleaseRecords records, Revision unfinished, String what, Caller caller) {
        requireOurs(unfinished, what);
        var run = Metadata.annotation(unfinished.secret(), ReleaseRecords.RUN);
        var step = Metadata.annotation(unfinished.secret(), ReleaseRecords.STEP);
        records.markFailed(
                unfinished,
                HelmOperation.INTERRUPTED + (run.isEmpty() ? "" : " in step " + step + " of run " + run)
                        + "; resumed by run " + caller.run());
    }

    /** Another client may have started since {@link #heldBy}; the next attempt waits for it. */
    private static void requireOurs(Revision unfinished, String what) {
        if (!unfinished.isOurs()) {
            throw FailureKind.KUBERNETES_API.error(
                    what, "", holder(unfinished), "retry when that operation has finished");
        }
    }

    @Override
    public Operation uninstall(String namespace, String name, Set<String> deleteData, Caller caller) {
        var key = namespace + "/" + name;
        var what = "uninstall Helm release " + key;
        var removal = api.call(what, client -> {
            var records = ReleaseRecords.of(client, key);
            var revisions = records.revisions();
            if (revisions.isEmpty()) {
                return Optional.<Removal>empty();
            }
            var newest = revisions.get(revisions.size() - 1);
            if (newest.isUnfinished()) {
                requireOurs(newest, what);
            }
            if (newest.isOurs() && !newest.isDeployed()) {
                ReleaseDeployment.deleteHooks(client, newest);
            }
            var pruned = new ReleasePruning(client, deleteData).beforeUninstall(records, revisions);
            return Optional.of(new Removal(namespace, name, newest.number(), pruned));
        });
        return removal.isEmpty() ? UNCHANGED : new HelmOperation(api, what, key, caller, removal.get());
    }

    /** The uninstallation of a release. Helm repeats one that was interrupted. */
    private record Removal(String namespace, String name, int revision, Pruned pruned) implements HelmOperation.Work {
        @Override
        public boolean installs() {
            return false;
        }

        @Override
        public boolean waits() {
            return false;
        }

        @Override
        public void call(HelmClient helm) {
            helm.uninstall(namespace, name);
        }

        /** Helm reports success if it cannot read the release's history. */
        @Override
        public Pruned complete(KubernetesClient client) {
            if (new ReleaseRecords(client, namespace, name).newest().isPresent()) {
                throw new KubernetesClientException("the release still exists after Helm has finished");
            }
            return pruned;
        }
    }
}
