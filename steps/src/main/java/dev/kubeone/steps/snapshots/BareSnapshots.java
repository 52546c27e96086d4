package dev.kubeone.steps.snapshots;

import dev.kubeone.model.backup.Backup;
import dev.kubeone.model.backup.BackupBuilder;
import dev.kubeone.model.digest.Sha256;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/** Presents the snapshots of a {@link SnapshotStore} as backups. It has no key, so it cannot store archives. */
public final class BareSnapshots implements BackupStore {

    private final SnapshotStore store;

    public BareSnapshots(SnapshotStore store) {
        this.store = store;
    }

    @Override
    public List<Backup> list(String cluster) {
        return store.list(cluster).stream().map(BareSnapshots::backup).toList();
    }

    @Override
    public String place(Backup backup) {
        return store.place(backup.cluster(), backup.name());
    }

    @Override
    public void check(Backup backup) {
        snapshot(backup, OutputStream.nullOutputStream());
    }

    @Override
    public BackupContents contents(Backup backup) {
        return new BackupContents(backup, "", Map.of());
    }

    @Override
    public void snapshot(Backup backup, OutputStream sink) {
        var digest = Sha256.create();
        store.read(snapshot(backup), new DigestOutputStream(sink, digest));
        var found = HexFormat.of().formatHex(digest.digest());
        if (!found.equals(backup.sha256())) {
            throw new OperatorException(
                    FailureKind.REFUSED_BY_GUARD,
                    "read the snapshot " + backup.name(),
                    place(backup),
                    "the file is corrupt or truncated (SHA-256 " + found + ", expected " + backup.sha256() + ")",
                    "use another backup: kubeone-client backup list " + backup.cluster());
        }
    }

    @Override
    public Backup keep(BackupContents contents, SnapshotStore.Content snapshot) {
        throw new IllegalStateException("a store without a key cannot keep " + contents);
    }

    /** Stores a snapshot that another tool has taken. Its metadata is read from its content. Storing it again is harmless. */
    public Backup receive(String cluster, String sha256, SnapshotStore.Content content) {
        var name = Backup.nameOfImported(sha256);
        return backup(store.keep(
                cluster, name, sink -> ForeignSnapshot.copy(content, sink).as(cluster, name, sha256)));
    }

    @Override
    public List<String> recipients(String cluster) {
        return List.of();
    }

    @Override
    public void verified(Backup backup, long atMs) {
        throw new IllegalArgumentException("the record of a bare snapshot has no verification time");
    }

    @Override
    public void delete(Backup backup) {
        store.delete(snapshot(backup));
    }

    private static Backup backup(Snapshot snapshot) {
        return BackupBuilder.builder()
                .cluster(snapshot.cluster())
                .name(snapshot.name())
                .kind(Backup.Kind.SNAPSHOT)
                .origin(snapshot.origin())
                .takenAtMs(snapshot.takenAtMs())
                .member(snapshot.member())
                .kubernetesVersion(snapshot.version())
                .etcdVersion("")
                .endpoint("")
                .caHash("")
                .revision(snapshot.revision())
                .keys(snapshot.keys())
                .hash(snapshot.hash())
                .bytes(snapshot.bytes())
                .sha256(snapshot.sha256())
                .encryptionConfig("")
                .build();
    }

    private static Snapshot snapshot(Backup backup) {
        return new Snapshot(
                backup.cluster(),
                backup.name(),
                backup.origin(),
                backup.member(),
                backup.kubernetesVersion(),
                backup.takenAtMs(),
                backup.bytes(),
                backup.sha256(),
                backup.hash(),
                backup.revision(),
                backup.keys());
    }
}
