package dev.kubeone.activities.backup;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.kubeone.activities.snapshots.ArchiveFiles;
import dev.kubeone.model.backup.Backup;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.steps.snapshots.BackupStore;
import dev.kubeone.transfer.stores.FileStore;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Moves the unencrypted snapshots of earlier releases, {@code <cluster>/<name>.db} with {@code <name>.json}, into archives. */
final class PlainSnapshots {

    private static final Logger LOG = LoggerFactory.getLogger(PlainSnapshots.class);

    /** The store may have other people's files too. */
    private static final Pattern CONTENT = Pattern.compile("(\\d{8}T\\d{6}Z-[\\w-]{1,8}|imported-[0-9a-f]{12})\\.db");

    private static final JsonMapper JSON = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    private final FileStore store;
    private final BiConsumer<Backup, BackupStore.Content> archive;
    private final Set<String> damaged = ConcurrentHashMap.newKeySet();

    record Metadata(
            String origin,
            String member,
            String version,
            long takenAtMs,
            long bytes,
            String sha256,
            String hash,
            long revision,
            long keys) {}

    /** @param archive stores a snapshot, and has checked the archive when it returns */
    PlainSnapshots(FileStore store, BiConsumer<Backup, BackupStore.Content> archive) {
        this.store = store;
        this.archive = archive;
    }

    /** Returns the directories that may be those of clusters. */
    List<String> clusters() {
        return store.using("list snapshots", () -> store.directories("")).stream()
                .filter(name -> !name.startsWith("_"))
                .toList();
    }

    /** A snapshot that cannot be moved stays, and does not keep the others or the backups from being used. */
    void encrypt(String cluster) {
        var directory = ArchiveFiles.safe(cluster) + "/";
        var names = store.using("list snapshots", () -> store.files(directory)).keySet().stream()
                .flatMap(file -> Stream.of(CONTENT.matcher(file)).filter(Matcher::matches))
                .map(file -> file.group(1))
                .filter(name -> !damaged.contains(directory + name))
                .toList();
        for (var name : names) {
            var place = store.place(directory + name + ".db");
            try {
                store.using("encrypt " + place, () -> move(cluster, directory, name));
            } catch (OperatorException e) {
                if (e.failure().kind() == FailureKind.REFUSED_BY_GUARD) {
                    damaged.add(directory + name);
                }
                LOG.warn("{} is still unencrypted, and is not listed: {}", place, e.getMessage());
            }
        }
    }

    /** Content without metadata is what a dead worker left, or what a worker of an earlier release is writing. */
    private synchronized String move(String cluster, String directory, String name) throws IOException {
        var path = directory + name;
        var files = store.files(directory);
        var abandoned = Instant.now().minus(ArchiveFiles.ABANDONED);
        if (files.containsKey(name + ".json") && files.containsKey(name + ".db")) {
            var old = store.read(path + ".json", file -> JSON.readValue(file, Metadata.class));
            archive.accept(backup(cluster, name, old), sink -> store.read(path + ".db", file -> file.transferTo(sink)));
            store.delete(path + ".db");
            store.delete(path + ".json");
            LOG.info(
                    "encrypted and deleted {}; if the store keeps earlier versions, purge them",
                    store.place(path + ".db"));
        } else if (files.getOrDefault(name + ".db", Instant.MAX).isBefore(abandoned)) {
            store.delete(path + ".db");
        }
        store.removeIncomplete(directory, abandoned);
        return name;
    }

    private static Backup backup(String cluster, String name, Metadata old) {
        return Backup.ofSnapshot(cluster, name, old.origin())
                .takenAtMs(old.takenAtMs())
                .member(old.member())
                .kubernetesVersion(old.version())
                .revision(old.revision())
                .keys(old.keys())
                .hash(old.hash())
                .bytes(old.bytes())
                .sha256(old.sha256())
                .build();
    }
}
