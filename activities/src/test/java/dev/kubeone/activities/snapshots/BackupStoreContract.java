package dev.kubeone.activities.snapshots;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.kubeone.activities.backup.EncryptedBackups;
import dev.kubeone.model.backup.Backup;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.sealing.WorkerKey;
import dev.kubeone.sealing.age.AgeHeader;
import dev.kubeone.sealing.age.AgeInput;
import dev.kubeone.sealing.age.AgeKey;
import dev.kubeone.sealing.age.AgeOutput;
import dev.kubeone.steps.snapshots.BackupContents;
import dev.kubeone.workflows.backup.DigestedOutput;
import dev.kubeone.workflows.backup.OpenArchive;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.UnaryOperator;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The behavior of encrypted backups on every kind of store. */
abstract class BackupStoreContract {

    private static final AgeKey OPERATOR = AgeKey.generate();
    private static final String CA_KEY = "/etc/kubernetes/pki/ca.key";
    private static final String ARCHIVE = "b.tar.age";

    @TempDir
    private Path keys;

    private final byte[] content = new byte[300_000];
    private EncryptedBackups store;
    private Backup backup;

    abstract ArchiveFiles files();

    @BeforeEach
    void aBackupExists() throws IOException {
        new Random(1).nextBytes(content);
        store = worker("first");
        store.setRecipients("demo", List.of(OPERATOR.recipient()));
        backup = store.keep(contents("b", sha256(content)), sink -> sink.write(content));
    }

    @Test
    void returnsWhatWasStoredAndStoresNoPlaintext() {
        var snapshot = new ByteArrayOutputStream();
        store.snapshot(backup, snapshot);

        assertThat(snapshot.toByteArray()).isEqualTo(content);
        assertThat(store.list("demo")).containsExactly(backup);
        assertThat(store.clusters()).containsExactly("demo");
        assertThat(backup.recipients()).containsExactly(OPERATOR.recipient());
        assertThat(store.contents(backup).file(CA_KEY).orElseThrow()).asString().isEqualTo("planted key");
        assertThat(store.contents(backup).manifest()).isEqualTo("name: planted\n");
        assertThat(store.contents(backup).file("addons/a.yaml")).isPresent();
        assertThat(files().list("demo"))
                .containsExactly("b.json", ARCHIVE, "recipients.txt")
                .allSatisfy(
                        file -> assertThat(new String(read(file), ISO_8859_1)).doesNotContain("planted"));
    }

    @Test
    void aCorruptArchiveIsRefused() {
        change(ARCHIVE, BackupStoreContract::flipped);

        assertRefused(() -> store.check(backup), FailureKind.REFUSED_BY_GUARD, "is corrupt after 131072 intact bytes");
    }

    @Test
    void aTruncatedArchiveIsRefused() {
        change(ARCHIVE, bytes -> Arrays.copyOf(bytes, 200_000));
        assertRefused(() -> store.check(backup), FailureKind.REFUSED_BY_GUARD, "is truncated after 196608");

        change(ARCHIVE, bytes -> new byte[0]);
        assertRefused(() -> store.check(backup), FailureKind.REFUSED_BY_GUARD, "is truncated in its header");

        files().delete("demo", ARCHIVE);
        assertRefused(() -> store.check(backup), FailureKind.REFUSED_BY_GUARD, "is missing");
    }

    @Test
    void aWorkerWithAnotherKeyIsRefusedUntilTheOperatorImportsTheArchive() throws IOException {
        var other = worker("second");
        assertRefused(() -> other.check(backup), FailureKind.CREDENTIALS, "encrypted for a different key");
        assertThat(other.recipients("demo")).isEmpty();

        var archive = new ByteArrayOutputStream();
        other.send(backup, archive);
        var imported = receive(other, archive.toByteArray());

        other.check(imported);
        assertThat(other.list("demo"))
                .containsExactly(backup.toBuilder().scheduled(false).build());
    }

    @Test
    void aPreviousWorkerKeyStillDecrypts() throws IOException {
        Files.move(keys.resolve("first/worker-key.json"), keys.resolve("first/worker-key.old.json"));
        var rotated = worker("first");

        rotated.check(backup);
        assertThat(rotated.recipients("demo")).containsExactly(OPERATOR.recipient());
    }

    @Test
    void theOperatorsKeyOpensTheBackupsAfterARotationOfTheWorkerKey() throws IOException {
        var old = Files.move(keys.resolve("first/worker-key.json"), keys.resolve("first/worker-key.old.json"));
        worker("first").migrate();
        Files.delete(old);

        worker("first").keep(contents("c", sha256(content)), sink -> sink.write(content));

        assertThat(openedByOperator("c")).isEqualTo(content);
    }

    @Test
    void anArchiveThatOnlyTheWorkerDecryptsGetsTheKeysOfTheNextBackup() throws IOException {
        store.setRecipients("demo", List.of());
        var alone = store.keep(contents("c", sha256(content)), sink -> sink.write(content));
        var record = read("c.json");
        assertThat(alone.onlyForWorker()).isTrue();

        store.setRecipients("demo", List.of(OPERATOR.recipient()));
        store.keep(contents("d", sha256(content)), sink -> sink.write(content));

        assertThat(openedByOperator("c")).isEqualTo(content);
        assertThat(store.list("demo")).hasSize(3).noneMatch(Backup::onlyForWorker);
        assertThat(store.contents(store.find("demo", "c")).file(CA_KEY)).isPresent();
        // A worker that dies between the archive and its record leaves this.
        change("c.json", any -> record);
        store.check(store.find("demo", "c"));
    }

    @Test
    void aDamagedTransferDoesNotReplaceTheStoredArchive() {
        assertRefused(
                () -> store.keep(contents("b", backup.sha256()), sink -> sink.write(flipped(content))),
                FailureKind.REFUSED_BY_GUARD,
                "corrupt snapshot");

        store.check(backup);
    }

    @Test
    void theUnencryptedSnapshotsOfEarlierReleasesBecomeArchives() throws IOException {
        plainSnapshot("20260101T000000Z-1a2b3c4d", content);
        plainSnapshot("20260102T000000Z-1a2b3c4d", flipped(content));
        files().store().write("demo/notes.db", sink -> sink.write(1));

        store.migrate();

        assertThat(files().store().files("demo/"))
                .containsOnlyKeys("20260102T000000Z-1a2b3c4d.db", "20260102T000000Z-1a2b3c4d.json", "notes.db");
        assertThat(openedByOperator("20260101T000000Z-1a2b3c4d")).isEqualTo(content);
        assertThat(store.list("demo"))
                .extracting(Backup::name, Backup::kind, Backup::revision)
                .containsExactly(
                        tuple("20260101T000000Z-1a2b3c4d", Backup.Kind.SNAPSHOT, 7L), tuple("b", Backup.Kind.FULL, 0L));
    }

    @Test
    void aSnapshotThatAnEarlierReleaseStoresLaterIsEncryptedWhenItIsListed() throws IOException {
        plainSnapshot("imported-0123456789ab", content);

        store.check(store.find("demo", "imported-0123456789ab"));

        assertThat(files().store().files("demo/")).isEmpty();
    }

    @Test
    void aDamagedImportDoesNotReplaceTheStoredArchive() throws IOException {
        var intact = read(ARCHIVE);
        var notABackup = new ByteArrayOutputStream();
        var encrypted = new AgeOutput(notABackup, List.of(OPERATOR.recipient()));
        encrypted.write(content);
        encrypted.finish();

        assertRefused(() -> receive(store, flipped(intact)), FailureKind.REFUSED_BY_GUARD, "is corrupt");
        assertRefused(
                () -> receive(store, notABackup.toByteArray()), FailureKind.REFUSED_BY_GUARD, "not a KubeOne backup");
        assertThat(read(ARCHIVE)).isEqualTo(intact);
    }

    @Test
    void aSnapshotThatChangedInTransitIsNotKept() {
        assertRefused(
                () -> store.keep(contents("c", backup.sha256()), sink -> sink.write(flipped(content))),
                FailureKind.REFUSED_BY_GUARD,
                "corrupt snapshot");
        assertThatThrownBy(() -> store.keep(contents("d", backup.sha256()), sink -> sink.write(content, 0, 9)))
                .isInstanceOf(OperatorException.class);

        assertThat(files().list("demo")).containsExactly("b.json", ARCHIVE, "recipients.txt");
    }

    @Test
    void editedRecordsAndRecipientsAreNotTrusted() {
        change(
                "b.json",
                json -> new String(json, UTF_8).replace("1.33.4", "1.34.3").getBytes(UTF_8));
        change(
                "recipients.txt",
                text -> (new String(text, UTF_8) + AgeKey.generate().recipient()).getBytes(UTF_8));

        assertRefused(
                () -> store.check(store.find("demo", "b")), FailureKind.REFUSED_BY_GUARD, "does not match its record");
        assertThat(store.recipients("demo")).isEmpty();
    }

    @Test
    void aDamagedRecordIsIgnoredAndADeletedBackupStaysDeleted() {
        files().write("demo", "damaged.json", file -> file.write('{'));
        store.verified(backup, 5);

        assertThat(store.list("demo")).extracting(Backup::name).containsExactly("b");
        assertThat(store.find("demo", "b").verifiedAtMs()).isEqualTo(5);
        store.list("demo").forEach(store::check);

        store.delete(backup);
        store.verified(backup, 6);

        assertThat(files().list("demo")).containsExactly("damaged.json", "recipients.txt");
    }

    private void plainSnapshot(String name, byte[] stored) throws IOException {
        var metadata = """
                {"cluster":"demo","name":"%s","origin":"run/cluster/SnapshotEtcd","member":"cp-1","version":"1.33.4",
                "takenAtMs":2000,"bytes":%d,"sha256":"%s","hash":"f","revision":7,"keys":3}""";
        var json = metadata.formatted(name, content.length, sha256(content));
        files().store().write("demo/" + name + ".db", sink -> sink.write(stored));
        files().store().write("demo/" + name + ".json", sink -> sink.write(json.getBytes(UTF_8)));
    }

    private byte[] openedByOperator(String name) throws IOException {
        var snapshot = new ByteArrayOutputStream();
        new OpenArchive(AgeInput.open(new ByteArrayInputStream(read(name + ".tar.age")), List.of(OPERATOR)), name)
                .snapshot(snapshot);
        return snapshot.toByteArray();
    }

    private EncryptedBackups worker(String name) {
        return new EncryptedBackups(files(), WorkerKey.in(keys.resolve(name)));
    }

    private static Backup receive(EncryptedBackups into, byte[] archive) throws IOException {
        var fileKey = AgeHeader.read(new ByteArrayInputStream(archive)).fileKey(List.of(OPERATOR));
        return into.receive("demo", "b", new ByteArrayInputStream(archive), fileKey);
    }

    private BackupContents contents(String name, String sha256) {

        return new BackupContents(
                Backup.ofSnapshot("demo", name, "")
                        .kind(Backup.Kind.FULL)
                        .scheduled(true)
                        .takenAtMs(1000)
                        .kubernetesVersion("1.33.4")
                        .bytes(content.length)
                        .sha256(sha256)
                        .build(),
                // As release 0.6 wrote a password.
                "name: planted\n    sudoPassword: \"tr1al\"\n",
                Map.of(CA_KEY, "planted key".getBytes(UTF_8), "addons/a.yaml", "planted".getBytes(UTF_8)));
    }

    private byte[] read(String file) {
        return files().read("demo", file, InputStream::readAllBytes).orElseThrow();
    }

    private void change(String file, UnaryOperator<byte[]> change) {
        var changed = change.apply(read(file));
        files().write("demo", file, sink -> sink.write(changed));
    }

    private static byte[] flipped(byte[] bytes) {
        var changed = bytes.clone();
        changed[150_000] ^= 1;
        return changed;
    }

    private static String sha256(byte[] bytes) throws IOException {
        var digested = new DigestedOutput(OutputStream.nullOutputStream());
        digested.write(bytes);
        return digested.sha256();
    }

    private static void assertRefused(ThrowingCallable call, FailureKind kind, String why) {
        assertThatThrownBy(call).isInstanceOfSatisfying(OperatorException.class, e -> {
            assertThat(e.failure().why()).contains(why);
            assertThat(e.failure().kind()).isEqualTo(kind);
        });
    }
}
