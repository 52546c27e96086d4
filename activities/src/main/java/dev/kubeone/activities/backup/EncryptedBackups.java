package dev.kubeone.activities.backup;

import dev.kubeone.activities.snapshots.ArchiveFiles;
import dev.kubeone.model.backup.Backup;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.sealing.WorkerKey;
import dev.kubeone.sealing.age.AgeException;
import dev.kubeone.sealing.age.AgeHeader;
import dev.kubeone.sealing.age.AgeInput;
import dev.kubeone.sealing.age.AgeKey;
import dev.kubeone.steps.snapshots.BackupContents;
import dev.kubeone.steps.snapshots.BackupStore;
import dev.kubeone.transfer.stores.DirectoryStore;
import dev.kubeone.transfer.stores.FileStore;
import dev.kubeone.workflows.backup.BackupArchive;
import dev.kubeone.workflows.backup.DigestedOutput;
import dev.kubeone.workflows.backup.OpenArchive;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores each backup as an archive that is encrypted for the worker and the operators, and a record with its metadata.
 * The record is written last and deleted first, so a listed backup has a complete archive.
 */
public final class EncryptedBackups implements BackupStore {

    private static final Logger LOG = LoggerFactory.getLogger(EncryptedBackups.class);
    private static final String RECORD = ".json";
    private static final int LARGEST_RECORD = 1024 * 1024;

    private final ArchiveFiles files;
    private final PlainSnapshots plain;

    private final List<AgeKey> keys;
    private final RecipientsFile recipients;

    public EncryptedBackups(ArchiveFiles files, WorkerKey workerKey) {
        this.files = files;
        this.plain = new PlainSnapshots(
                files.store(), (backup, content) -> write(new BackupContents(backup, "", Map.of()), content));

        this.keys = workerKey.derived("backups").stream().map(AgeKey::of).toList();
        this.recipients = new RecipientsFile(files, workerKey);
    }

    /** Returns a store that has its own worker key, both in this directory. */
    public static EncryptedBackups in(Path directory) {
        return new EncryptedBackups(
                new ArchiveFiles(DirectoryStore.ofWorker(directory.resolve("snapshots"))),
                WorkerKey.in(directory.resolve("keys")));
    }

    /** Updates what earlier releases and previous worker keys have left in the store. */
    public void migrate() {
        plain.clusters().forEach(plain::encrypt);
        clusters().forEach(this::recipients);
    }

    @Override
    public List<String> clusters() {
        return files.clusters();
    }

    @Override
    public List<Backup> list(String cluster) {
        plain.encrypt(cluster);
        return files.list(cluster).stream()
                .filter(file -> file.endsWith(RECORD))
                .flatMap(file -> record(cluster, file).stream())
                .sorted(Comparator.comparingLong(Backup::takenAtMs)
                        .thenComparing(Backup::name)
                        .reversed())
                .toList();
    }

    /** One damaged record must not make the other backups unusable. */
    private Optional<Backup> record(String cluster, String file) {
        return files.read(cluster, file, record -> record.readNBytes(LARGEST_RECORD))
                .flatMap(json -> {
                    try {
                        var backup = BackupArchive.metadata(json);
                        if (!backup.cluster().equals(cluster) || !file.equals(backup.name() + RECORD)) {
                            throw new IOException("it describes " + backup.cluster() + "/" + backup.name());
                        }
                        return Optional.of(backup);
                    } catch (IOException e) {
                        LOG.warn(
                                "ignoring {}: {}; to list the backup again, import its archive",
                                files.place(cluster, file),
                                e.getMessage());
                        return Optional.empty();
                    }
                });
    }

    @Override
    public String place(Backup backup) {
        return files.place(backup.cluster(), archive(backup));
    }

    @Override
    public void check(Backup backup) {
        snapshot(backup, OutputStream.nullOutputStream());
    }

    @Override
    public BackupContents contents(Backup backup) {
        return open(backup, archive -> new BackupContents(backup, archive.manifest(), archive.files()));
    }

    @Override
    public void snapshot(Backup backup, OutputStream sink) {

        open(backup, archive -> {
            archive.snapshot(sink);
            return backup;
        });
    }

    @Override
    public Backup keep(BackupContents contents, Content snapshot) {
        var backup = write(contents, snapshot);
        share(backup.cluster(), backup.recipients());
        return backup;
    }

    /** Encrypts the archives that only the worker can decrypt for these keys too. */
    void share(String cluster, List<String> publicKeys) {
        for (var backup : publicKeys.isEmpty() ? List.<Backup>of() : list(cluster)) {
            try {
                if (backup.onlyForWorker()) {
                    var old = contents(backup);
                    var shared = backup.toBuilder().recipients(publicKeys).build();
                    write(new BackupContents(shared, old.manifest(), old.files()), sink -> snapshot(backup, sink));
                }
            } catch (OperatorException e) {
                LOG.warn("no operator's key decrypts {}: {}", place(backup), e.getMessage());
            }
        }
    }

    /** An archive of the same name is replaced only by one whose snapshot arrived intact. */
    private Backup write(BackupContents contents, Content snapshot) {
        var cluster = contents.backup().cluster();
        var operators = Stream.concat(contents.backup().recipients().stream(), recipients(cluster).stream());
        var backup = contents.backup().toBuilder()
                .recipients(operators.distinct().toList())
                .build();
        var all = Stream.concat(backup.recipients().stream(), Stream.of(ownRecipient()))
                .toList();
        files.write(cluster, archive(backup), file -> {
            var archive = new BackupArchive(backup, all, file);
            var digested = new DigestedOutput(archive.begin(contents.manifest(), contents.files()));
            snapshot.writeTo(digested);
            OpenArchive.requireIntact(backup, digested, place(backup));
            archive.finish();
        });
        try {
            check(backup);
        } catch (OperatorException unusable) {
            if (record(cluster, backup.name() + RECORD).isEmpty()) {
                files.delete(cluster, archive(backup));
            }
            throw unusable;
        }
        return recorded(backup);
    }

    /**
     * Stores an operator's archive with this worker as an additional recipient. An archive of the same name is
     * replaced only after the new one has been read completely and found intact.
     */
    public Backup receive(String cluster, String name, InputStream source, byte[] fileKey) {
        var place = "the uploaded file";
        files.write(cluster, name + BackupArchive.EXTENSION, file -> {
            try {
                AgeHeader.read(source).with(ownRecipient(), fileKey).write(file);
                var archive = new OpenArchive(new AgeInput(new CopyingInput(source, file), fileKey), place);
                requireNamed(archive.backup(), cluster, name, place);
                archive.snapshot(OutputStream.nullOutputStream());
            } catch (AgeException e) {
                throw OpenArchive.explained(e, place, "");
            }
        });
        var backup = open(cluster, name, archive -> {
            archive.snapshot(OutputStream.nullOutputStream());
            return archive.backup();
        });
        // The operator wants this backup, so retention must not delete it.
        return recorded(backup.toBuilder().scheduled(false).automatic(false).build());
    }

    /** Streams the encrypted archive as it is. This works even if the worker cannot decrypt it. */
    public void send(Backup backup, OutputStream sink) {
        read(backup.cluster(), backup.name(), file -> file.transferTo(sink));
    }

    @Override
    public List<String> recipients(String cluster) {
        return recipients.read(cluster);
    }

    public void setRecipients(String cluster, List<String> publicKeys) {
        recipients.write(cluster, publicKeys);
    }

    @Override
    public void verified(Backup backup, long atMs) {
        // The backup may have been deleted during its verification.
        record(backup.cluster(), backup.name() + RECORD)
                .ifPresent(current ->
                        recorded(current.toBuilder().verifiedAtMs(atMs).build()));
    }

    @Override
    public void delete(Backup backup) {
        files.delete(backup.cluster(), backup.name() + RECORD);
        files.delete(backup.cluster(), archive(backup));
    }

    ArchiveFiles files() {
        return files;
    }

    private Backup recorded(Backup backup) {
        files.write(backup.cluster(), backup.name() + RECORD, file -> file.write(BackupArchive.json(backup)));
        return backup;
    }

    /** The record is not authenticated, so it is compared with the metadata in the archive. */
    private <T> T open(Backup backup, Use<T> use) {
        return open(backup.cluster(), backup.name(), archive -> {
            var expected = archive.backup().toBuilder()
                    .scheduled(backup.scheduled())
                    .automatic(backup.automatic())
                    // An archive that is being shared has its recipients before its record has them.
                    .recipients(
                            backup.onlyForWorker()
                                    ? List.of()
                                    : archive.backup().recipients())
                    .verifiedAtMs(backup.verifiedAtMs())
                    .build();
            if (!expected.equals(backup)) {
                throw new OperatorException(
                        OpenArchive.damaged(place(backup), "does not match its record " + backup.name() + RECORD));
            }
            return use.apply(archive);
        });
    }

    private <T> T open(String cluster, String name, Use<T> use) {
        var place = files.place(cluster, name + BackupArchive.EXTENSION);
        return read(cluster, name, file -> {
            try {
                return use.apply(new OpenArchive(AgeInput.open(file, keys), place));
            } catch (AgeException e) {
                throw OpenArchive.explained(
                        e,
                        place,
                        "import it with your backup key: kubeone-client backup download " + name + " --cluster "
                                + cluster + " && kubeone-client backup import " + cluster + "-" + name
                                + BackupArchive.EXTENSION + " --key KEY_FILE");
            }
        });
    }

    private <T> T read(String cluster, String name, FileStore.Reader<T> reader) {
        var file = name + BackupArchive.EXTENSION;
        return files.read(cluster, file, reader)
                .orElseThrow(
                        () -> new OperatorException(OpenArchive.damaged(files.place(cluster, file), "is missing")));
    }

    private static void requireNamed(Backup backup, String cluster, String name, String place) {
        if (!backup.cluster().equals(cluster) || !backup.name().equals(name)) {
            throw new OperatorException(OpenArchive.damaged(place, "is not backup " + name + " of " + cluster));
        }
    }

    private String ownRecipient() {
        return keys.get(0).recipient();
    }

    private static String archive(Backup backup) {
        return backup.name() + BackupArchive.EXTENSION;
    }

    private interface Use<T> {
        T apply(OpenArchive archive) throws IOException;
    }
}
