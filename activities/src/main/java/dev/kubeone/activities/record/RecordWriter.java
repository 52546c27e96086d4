package dev.kubeone.activities.record;

import dev.kubeone.hosts.Hosts;
import dev.kubeone.model.digest.Sha256;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.record.ClusterRecord;
import dev.kubeone.model.record.RecordPlan;
import dev.kubeone.model.tracking.KnownCluster;
import dev.kubeone.model.tracking.RecordRequest;
import dev.kubeone.steps.plan.ManifestDigest;
import dev.kubeone.steps.record.HostRecords;
import dev.kubeone.steps.record.MarkFiles;
import dev.kubeone.steps.secrets.Secrets;
import dev.kubeone.steps.snapshots.BackupStore;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a run into its cluster's record, before its first step and after its success, and updates the worker's copy.
 *
 * @param clearRecipients removes a cluster's recipients from the store, once its record has them
 */
public record RecordWriter(
        Hosts hosts,
        KnownClusters clusters,
        BackupStore backups,
        Consumer<String> clearRecipients,
        Secrets secrets,
        Clock clock) {
    private static final Logger LOG = LoggerFactory.getLogger(RecordWriter.class);
    private static final int ID_DIGITS = 16;

    void write(RecordRequest request, RunRequest run) {
        var name = run.manifest().name();
        var kind = request.claim().kind();
        var end = request.end();
        var known = fromStore(() -> clusters.find(name));
        if (kind.removesCluster()) {
            if (end != null) {
                known.ifPresent(before ->
                        toStore(() -> clusters.remember(name, before.after(kind, run.manifest(), end), null)));
            }
            return;
        }
        var plan = request.plan();
        var adopted = end != null && (kind.adopts() || kind.appliesManifest());
        var managed = plan.origin() != RecordPlan.Origin.UNMANAGED || adopted;
        if (managed && plan.controlPlanes().isEmpty()) {
            return;
        }
        var record = managed ? onHosts(request, run.manifest(), known.orElse(KnownCluster.NONE)) : null;
        known.ifPresent(before -> toStore(() -> remember(request, run, before, record)));
    }

    private ClusterRecord onHosts(RecordRequest request, KubeOneCluster manifest, KnownCluster known) {
        var name = manifest.name();
        var plan = request.plan();
        var id = plan.id().isEmpty()
                ? Sha256.hex(name + " " + request.claim().run()).substring(0, ID_DIGITS)
                : plan.id();
        var files = new HostRecords(MarkFiles.on(hosts, name));
        // The control planes that have left the cluster get nothing more.
        var controlPlanes = request.end() == null
                ? request.claim().controlPlanes()
                : manifest.controlPlane().hosts();
        var unrecorded = fromStore(() -> backups.recipients(name)).orElse(List.of());
        var record = files.write(
                named(controlPlanes, plan.controlPlanes()),
                copyOrNew(known, id, plan),
                current -> changed(current.withMoreRecipients(unrecorded), request, manifest));
        if (!unrecorded.isEmpty()) {
            toStore(() -> clearRecipients.accept(name));
        }
        files.mark(named(manifest.hosts(), plan.unmarked()), id)
                .forEach(failure ->
                        LOG.warn("{}: the next apply writes the cluster's ID: {}", name, failure.sentence()));
        return record;
    }

    /** A new cluster keeps the recipients of its name, because a backup schedule may continue with it. */
    private ClusterRecord copyOrNew(KnownCluster known, String id, RecordPlan plan) {
        var copy = known.record();
        if (copy != null && copy.id().equals(id)) {
            return copy;
        }
        return plan.origin() == RecordPlan.Origin.NEW
                ? ClusterRecord.of(id, clock.millis()).withRecipients(copy == null ? List.of() : copy.recipients())
                : ClusterRecord.of(id, 0).withRecipients(plan.recipients());
    }

    private ClusterRecord changed(ClusterRecord current, RecordRequest request, KubeOneCluster manifest) {
        var record = current.recipients().isEmpty()
                ? current.withRecipients(request.plan().recipients())
                : current;
        var end = request.end();
        if (request.plan().applies()) {
            var digest = request.plan().digest();
            if (end == null || !record.isAt(digest)) {
                record = record.withApplied(new ClusterRecord.Application(
                        digest, request.requester().by(), clock.millis()));
            }
            if (!manifest.backupRecipients().isEmpty()) {
                record = record.withRecipients(manifest.backupRecipients());
            }
        }
        return end != null && KnownCluster.locates(request.claim().kind(), end) ? record.withHostsOf(manifest) : record;
    }

    private void remember(RecordRequest request, RunRequest run, KnownCluster before, @Nullable ClusterRecord record) {
        var manifest = run.manifest();
        var copy = before.record();
        var sameCluster = copy == null
                ? request.plan().origin() != RecordPlan.Origin.NEW
                : record != null && record.id().equals(copy.id());
        var known = sameCluster ? before : KnownCluster.NONE;
        var end = request.end();
        var digest = ManifestDigest.of(manifest, run.files(), secrets);
        var after = (end == null
                        ? known.attempted(manifest)
                        : known.after(request.claim().kind(), manifest, end))
                .toBuilder().record(record).manifest(digest).build();
        // A secret that is sealed again may be for a newer worker key, so each run stores its request once.
        clusters.remember(manifest.name(), after, end == null || !digest.equals(before.manifest()) ? run : null);
    }

    private static List<HostConfig> named(List<HostConfig> hosts, List<String> names) {
        var wanted = Set.copyOf(names);
        return hosts.stream()
                .filter(host -> wanted.contains(host.displayName()))
                .toList();
    }

    /** The store may depend on the cluster that the run repairs. The next apply updates the copy. */
    private static <T> Optional<T> fromStore(Supplier<T> work) {
        try {
            return Optional.of(work.get());
        } catch (OperatorException e) {
            LOG.warn("continuing without the store: {}", e.getMessage());
            return Optional.empty();
        }
    }

    private static void toStore(Runnable work) {
        fromStore(() -> {
            work.run();
            return work;
        });
    }
}
