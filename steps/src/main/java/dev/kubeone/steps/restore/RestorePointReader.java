package dev.kubeone.steps.restore;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kubeone.hosts.HostException;
import dev.kubeone.hosts.HostSession;
import dev.kubeone.hosts.Hosts;
import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.model.backup.Backup;
import dev.kubeone.model.backup.LatestBackup;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.etcd.data.MemberDataReader;
import dev.kubeone.steps.hosts.HostAddresses;
import dev.kubeone.steps.hosts.HostFailures;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.record.ObservedRecord;
import dev.kubeone.steps.record.Standing;
import dev.kubeone.steps.snapshots.BackupStore;
import dev.kubeone.steps.snapshots.SnapshotObjects;
import dev.kubeone.steps.snapshots.StoredObject;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads and checks the requested backup before a restore is planned. */
public record RestorePointReader(Hosts hosts, BackupStore store) {
    /** @throws OperatorException if the backup does not exist, cannot be decrypted or is damaged */
    public RestorePoint read(ClusterView view) {
        var options = view.options(RunKind.RestoreOptions.class);
        var backup = find(view, options.backup());
        var objects = SnapshotObjects.read(sink -> store.snapshot(backup, sink));
        var contents = store.contents(backup);
        var files = new ArchivedFiles(contents);
        var controlPlanes = RestorePoint.inPlace(view);
        var keys =
                controlPlanes.stream().map(host -> on(host, HostValues::keys)).toList();
        var state = controlPlanes.stream()
                .min(Comparator.comparing(host -> !host.facts().cluster().apiHealthy()))
                .map(host -> on(host, session -> HostValues.objects(session, backup.revision())));
        var uid = state.flatMap(values -> values.value("namespace"))
                .map(base64 -> StoredObject.uid(base64))
                .orElse("");
        var then = Identity.of(contents, objects);
        var now = controlPlanes.isEmpty() ? ofLaterBackup(backup, then) : Optional.of(ofHosts(view, keys, uid));
        var continuous = then.uids().contains(uid);
        var grants =
                objects.filter(any -> continuous).map(SnapshotObjects::grants).orElse(List.of());
        return new RestorePoint(
                backup,
                options.requestedAtMs(),
                manifest(contents.manifest()),
                MemberDataReader.read(view, hosts),
                objects,
                new Lineage(then, now, continuous, files.caRotation()),
                encryption(backup, files, objects, keys),
                state.flatMap(values -> ChangedKeys.since(backup.revision(), grants, values)));
    }

    /** A restore that is started again must not pick the backup that its first attempt took. */
    private Backup find(ClusterView view, String name) {
        var cluster = view.manifest().name();
        if (!name.equals(BackupStore.LATEST)) {
            return store.find(cluster, name);
        }
        var all = store.list(cluster);
        var others = all.stream().filter(backup -> !backup.precedesRestore()).toList();
        var record = new ObservedRecord(view)
                .record()
                .or(() -> Standing.of(view).map(standing -> standing.known().record()));
        return LatestBackup.candidates(others.isEmpty() ? all : others, record.orElse(null)).stream()
                .findFirst()
                .orElseGet(() -> store.find(cluster, name));
    }

    private static Optional<KubeOneCluster> manifest(String text) {
        if (text.isEmpty()) {
            return Optional.empty();
        }
        var read = ManifestReader.of(text.getBytes(UTF_8)).read();
        return read.problems().isEmpty() ? Optional.of(read.manifest()) : Optional.empty();
    }

    /** If etcd is down or empty, the backups that were taken with the hosts' CAs still tell the cluster's UID. */
    private Identity ofHosts(ClusterView view, List<HostValues> keys, String uid) {
        var hashes = RestorePoint.inPlace(view).stream()
                .map(host -> host.facts().cluster().caHash())
                .toList();
        var recorded = store.list(view.manifest().name()).stream()
                .filter(backup -> hashes.contains(backup.caHash()))
                .map(Backup::clusterUid);
        return new Identity(
                Stream.concat(Stream.of(uid), recorded).toList(),
                blocks(keys, "ca.crt"),
                blocks(keys, "sa.pub"),
                List.of());
    }

    private static List<String> blocks(List<HostValues> keys, String file) {
        return keys.stream()
                .flatMap(host -> Identity.blocks(host.file(file).orElse("")).stream())
                .distinct()
                .toList();
    }

    /** A later archive that is damaged or has another key must not prevent the restore. The plan says what is unknown. */
    private Optional<Identity> ofLaterBackup(Backup backup, Identity then) {
        try {
            return store.list(backup.cluster()).stream()
                    .filter(later -> later.full() && later.takenAtMs() > backup.takenAtMs())
                    .map(later -> Identity.of(store.contents(later), Optional.empty()))
                    .filter(then::sameCluster)
                    .findFirst();
        } catch (OperatorException e) {
            if (e.failure().kind() != FailureKind.CREDENTIALS && e.failure().kind() != FailureKind.REFUSED_BY_GUARD) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private static EncryptionChoice encryption(
            Backup backup, ArchivedFiles files, Optional<SnapshotObjects> objects, List<HostValues> keys) {
        var current = keys.stream()
                .flatMap(host -> host.file("encryption").stream())
                .map(EncryptionFile::of)
                .toList();
        if (current.isEmpty()) {
            return EncryptionChoice.DISABLED;
        }
        var needed = objects.map(SnapshotObjects::encryptionKeys);
        var retired = new TreeMap<String, EncryptionFile>();
        keys.forEach(host -> retired.putAll(host.retired()));
        return files.encryption()
                .map(archived -> EncryptionChoice.ofArchive(
                        current, archived, needed.orElse(archived.keys().keySet())))
                .orElseGet(() ->
                        EncryptionChoice.ofSnapshot(current, retired, needed.orElse(Set.of()), backup.takenAtMs()));
    }

    private HostValues on(HostView host, Function<HostSession, HostValues> read) {
        try {
            return read.apply(hosts.session(HostAddresses.of(host.config())));
        } catch (HostException e) {
            throw new OperatorException(HostFailures.of(HostValues.WHAT, e));
        }
    }
}
