package dev.kubeone.activities.kubernetes.addons;

import dev.kubeone.activities.kubernetes.objects.AnyName;
import dev.kubeone.helm.DesiredRelease;
import dev.kubeone.helm.HelmChart;
import dev.kubeone.helm.HelmClient;
import dev.kubeone.steps.kubernetes.Pruned;
import dev.kubeone.steps.kubernetes.Releases.Release;
import dev.kubeone.steps.kubernetes.Releases.Transfers;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;

/** The install or upgrade of a release. */
record ReleaseDeployment(
        Release release,
        HelmChart chart,
        String digest,
        Transfers transfers,
        List<Revision> earlier,
        boolean installs,
        Adoption adoption)
        implements HelmOperation.Work {
    private static final String RECREATED = "before-hook-creation";

    /** Prepares the cluster for the Helm operation. No revision may be unfinished. */
    static ReleaseDeployment prepare(
            KubernetesClient client, Release release, HelmChart chart, String digest, Transfers transfers) {
        var records = new ReleaseRecords(client, release.namespace(), release.name());
        var earlier = records.revisions();
        var installs = needsInstall(earlier);
        earlier.stream()
                .reduce((older, newer) -> newer)
                .filter(newest -> newest.isOurs() && newest.status().equals("failed"))
                .ifPresent(failed -> deleteHooks(client, failed));
        var adoption = Adoption.offer(client, release.namespace(), release.name(), transfers.adoptable());
        if (installs) {
            records.delete(earlier);
        } else {
            new ReleasePruning(client, transfers.deleteData())
                    .protect(release.namespace() + "/" + release.name(), records.current(), transfers.wantedByAddons());
        }
        return new ReleaseDeployment(release, chart, digest, transfers, earlier, installs, adoption);
    }

    /**
     * An install of ours that never succeeded is repeated, because an upgrade would skip its hooks. Helm adopts the objects
     * that exist. The exception is a hook with user data, which Helm would delete and create again.
     */
    private static boolean needsInstall(List<Revision> revisions) {
        return revisions.isEmpty()
                || revisions.get(revisions.size() - 1).status().equals("uninstalled")
                || (revisions.get(0).number() == 1
                        && revisions.stream()
                                .allMatch(each -> each.isOurs()
                                        && each.status().equals("failed")
                                        && each.hooks().stream().noneMatch(ReleaseDeployment::hasData)));
    }

    private static boolean hasData(Revision.Hook hook) {
        return UserData.KINDS.contains(hook.object().kind());
    }

    /** Helm cannot run a hook again while its object exists, unless the hook's policy is to recreate it. */
    static void deleteHooks(KubernetesClient client, Revision revision) {
        var leftBehind = revision.hooks().stream()
                .filter(hook ->
                        !hook.phase().isEmpty() && !hook.deletePolicies().isEmpty())
                .filter(hook -> !hook.deletePolicies().contains(RECREATED))
                .map(Revision.Hook::object)
                .toList();
        ReleaseObjects.live(client, revision, leftBehind).stream()
                .map(ReleaseObjects.Live::object)
                .filter(object -> !UserData.isPossibleIn(object))
                .forEach(object -> AnyName.resource(client, object)
                        .withPropagationPolicy(DeletionPropagation.BACKGROUND)
                        .delete());
    }

    @Override
    public int revision() {
        return installs ? 1 : earlier.get(earlier.size() - 1).number() + 1;
    }

    @Override
    public boolean waits() {
        return release.waits();
    }

    @Override
    public void call(HelmClient helm) {
        var wanted = new DesiredRelease(
                release.namespace(), release.name(), chart, release.values(), release.waits(), release.timeout());
        if (installs) {
            helm.install(wanted);
        } else {
            helm.upgrade(wanted);
        }
    }

    @Override
    public void stored(KubernetesClient client, Revision revision) {
        adoption.settle(client, revision);
    }

    @Override
    public void refused(KubernetesClient client) {
        adoption.withdraw(client);
    }

    @Override
    public Pruned complete(KubernetesClient client) {
        var records = new ReleaseRecords(client, release.namespace(), release.name());
        var deployed = records.newest()
                .filter(newest -> newest.isDeployed() && newest.isOurs())
                .orElseThrow(() -> new KubernetesClientException("Helm did not record the release as deployed"));
        var pruned = new ReleasePruning(client, transfers.deleteData())
                .afterDeployment(earlier, deployed, transfers.wantedByAddons());
        // Last: a release with this mark needs no further attempt.
        records.markDeployed(deployed, digest);
        return pruned.plus(adoption.kept());
    }
}
