package dev.kubeone.steps.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kubeone.hosts.HostSession;
import dev.kubeone.model.backup.Backup;
import dev.kubeone.model.backup.BackupBuilder;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.record.ClusterRecord;
import dev.kubeone.steps.record.HostRecords;
import dev.kubeone.steps.record.MarkFiles;
import dev.kubeone.steps.snapshots.BackupContents;
import dev.kubeone.steps.snapshots.BackupStore;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;

/** Takes a snapshot and the keys from one control plane, and streams them into the store. */
public record BackupTaker(Function<HostConfig, HostSession> sessions, BackupStore store, Consumer<String> progress) {
    static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    /**
     * @param origin the same for all attempts, so that a retry finds the backup of an attempt that succeeded
     * @param recipients used if the cluster's record has none
     */
    public record Order(String cluster, String origin, boolean scheduled, boolean automatic, List<String> recipients) {}

    /**
     * @throws dev.kubeone.model.failure.OperatorException if no member provides a snapshot or the store fails
     */
    public Backup take(Order order, BackupSource source, List<HostConfig> controlPlanes) {
        return store.list(order.cluster()).stream()
                .filter(backup -> backup.origin().equals(order.origin()))
                .findFirst()
                .orElseGet(() -> new MemberSnapshots(sessions, progress)
                        .use(controlPlanes, snapshot -> keep(order, source, snapshot)));
    }

    private Backup keep(Order order, BackupSource source, MemberSnapshots.OnHost snapshot) {
        var state = BackedUpFiles.read(snapshot.session());
        var record = new HostRecords(new MarkFiles(sessions, order.cluster())).read(snapshot.responding());
        var file = snapshot.file();
        var backup = BackupBuilder.builder()
                .cluster(order.cluster())
                .name(name(order, snapshot.takenAt()))
                .kind(Backup.Kind.FULL)
                .origin(order.origin())
                .scheduled(order.scheduled())
                .automatic(order.automatic())
                .takenAtMs(snapshot.takenAt().toEpochMilli())
                .member(snapshot.host().displayName())
                .kubernetesVersion(state.kubernetesVersion())
                .etcdVersion(state.etcdVersion())
                .endpoint(source.endpoint())
                .caHash(state.caHash())
                .clusterUid(state.clusterUid())
                .clusterId(record.map(ClusterRecord::id).orElse(""))
                .recipients(record.map(ClusterRecord::recipients)
                        .filter(keys -> !keys.isEmpty())
                        .orElse(order.recipients()))
                .revision(file.revision())
                .keys(file.keys())
                .hash(file.hash())
                .bytes(file.bytes())
                .sha256(file.sha256())
                .controlPlanes(source.controlPlanes())
                .encryptionConfig(state.encryptionConfig())
                .build();
        progress.accept("copying " + file.bytes() + " bytes to " + store.place(backup));
        var files = new TreeMap<>(state.files());
        files.putAll(source.files());
        return store.keep(
                new BackupContents(backup, source.manifest().apply(state.kubernetesVersion()), files),
                snapshot::writeTo);
    }

    private static String name(Order order, Instant takenAt) {
        var suffix = UUID.nameUUIDFromBytes(order.origin().getBytes(UTF_8)).toString();
        return TIME.format(takenAt) + "-" + suffix.substring(0, 8);
    }
}
