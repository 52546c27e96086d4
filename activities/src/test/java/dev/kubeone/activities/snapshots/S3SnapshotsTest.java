package dev.kubeone.activities.snapshots;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.activities.backup.EncryptedBackups;
import dev.kubeone.model.backup.Backup;
import dev.kubeone.model.digest.Sha256;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.sealing.WorkerKey;
import dev.kubeone.steps.snapshots.BackupContents;
import dev.kubeone.steps.snapshots.BackupStore;
import dev.kubeone.transfer.stores.S3Options;
import dev.kubeone.transfer.stores.S3Store;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;

@ResourceLock(Resources.SYSTEM_PROPERTIES)
class S3SnapshotsTest {

    private static final byte[] CONTENT = "every secret of the cluster".getBytes(UTF_8);

    /** It needs several parts, with a small last part. */
    private static final byte[] LARGE = new byte[40_000_001];

    private static final AwsCredentialsProvider OURS = who(S3Server.ID, S3Server.SECRET);

    @TempDir
    private static Path folder;

    private static S3Server server;
    private static int tests;

    private FaultyLine line;
    private String prefix;

    @BeforeAll
    static void serve() throws Exception {
        server = new S3Server(folder);
    }

    @AfterAll
    static void end() throws Exception {
        server.stop();
    }

    @BeforeEach
    void open() throws Exception {
        line = new FaultyLine(server.port());
        prefix = "clusters/test-" + tests++;
    }

    @AfterEach
    void close() throws Exception {
        line.close();
    }

    private BackupStore store() {
        return store(S3Server.BUCKET, "", OURS);
    }

    private List<String> files(String cluster) {
        return server.keys(prefix + "/_backups/" + cluster + "/").stream()
                .map(key -> key.substring(key.lastIndexOf('/') + 1))
                .toList();
    }

    @Test
    void itsPlaceIsWhereTheObjectIs() throws Exception {
        keep(store(), "a", CONTENT);

        assertThat(store().place(store().find("demo", "a")))
                .isEqualTo("s3://snapshots/" + prefix + "/_backups/demo/a.tar.age");
        assertThat(server.blobs().blobExists(S3Server.BUCKET, prefix + "/_backups/demo/a.tar.age"))
                .isTrue();
    }

    @Test
    void aPartWhoseConnectionBreaksIsSentAgain() throws Exception {
        line.cutSending(3_000_000, 2);
        var snapshot = keep(store(), "a", LARGE);

        assertThat(line.cut()).isEqualTo(2);
        assertThat(store().list("demo")).containsExactly(snapshot);
    }

    @Test
    void readBackResumesAfterABrokenConnection() throws Exception {
        line.cutAnswers(3_000_000, 3);
        var snapshot = keep(store(), "a", LARGE);

        assertThat(line.cut()).isEqualTo(3);
        assertThat(line.heard()).anyMatch(request -> request.contains("Range: bytes="));
        assertThat(store().list("demo")).containsExactly(snapshot);
    }

    @Test
    void repeatedDisconnectsFailAndKeepOldSnapshots() throws Exception {
        keep(store(), "a", CONTENT);
        line.cutSending(3_000_000, 1000);

        refusal(() -> keep(store(), "b", LARGE), FailureKind.RUNTIME)
                .hasMessageContaining("store s3://snapshots/" + prefix + "/_backups/demo/b.tar.age")
                .hasMessageContaining("the connection was lost")
                .hasMessageContaining("then retry");
        assertThat(files("demo")).containsExactlyInAnyOrder("a.tar.age", "a.json");
        assertThat(server.unfinished()).isZero();
    }

    /** A worker that is killed during an upload leaves these objects behind. */
    @Test
    void unfinishedUploadsAreRemovedOnceTheyAreAbandoned() throws Exception {
        var files = new S3Store(options(S3Server.BUCKET, ""), "KUBEONE_SNAPSHOTS", OURS);
        // An Error bypasses the cleanup of a failed write.
        assertThatThrownBy(() -> files.write("demo/b.db", sink -> {
                    sink.write(LARGE);
                    throw new InternalError("killed");
                }))
                .hasMessage("killed");
        files.removeIncomplete("demo/", Instant.now().minus(ArchiveFiles.ABANDONED));
        assertThat(server.unfinished()).isEqualTo(1);

        files.removeIncomplete("demo/", Instant.MAX);

        assertThat(server.unfinished()).isZero();
    }

    @Test
    void reportsWrongCredentialsWithoutValues() {
        refusal(
                        () -> store(S3Server.BUCKET, "", who(S3Server.ID, "marker-of-another-secret"))
                                .list("demo"),
                        FailureKind.CREDENTIALS)
                .hasMessageContaining("s3://snapshots at http://127.0.0.1:")
                .hasMessageContaining("rejected the worker's credentials")
                .hasMessageContaining("AWS_ACCESS_KEY_ID")
                .hasMessageNotContaining("marker");
    }

    /** Credentials are resolved on use, through the standard AWS provider chain. */
    @Test
    void credentialsComeFromTheSdksOwnChain() {
        System.setProperty("aws.accessKeyId", S3Server.ID);
        System.setProperty("aws.secretAccessKey", S3Server.SECRET);
        try {
            assertThat(new ArchiveFiles(new S3Store(options(S3Server.BUCKET, ""), "KUBEONE_SNAPSHOTS")).list("demo"))
                    .isEmpty();
        } finally {
            System.clearProperty("aws.accessKeyId");
            System.clearProperty("aws.secretAccessKey");
        }
    }

    @Test
    void aBucketThatIsNotThereIsNamed() {
        refusal(() -> store("elsewhere", "", OURS).list("demo"), FailureKind.RUNTIME)
                .hasMessageContaining("bucket elsewhere does not exist")
                .hasMessageContaining("correct KUBEONE_SNAPSHOTS");
    }

    @Test
    void aStoreThatDoesNotAnswerIsNamedWithItsAddress() throws Exception {
        line.close();
        refusal(() -> store().list("demo"), FailureKind.RUNTIME)
                .hasMessageContaining("s3://snapshots at " + line.address())
                .hasMessageContaining("is unreachable");
    }

    /** AWS rejects uploads to a bucket with Object Lock retention without it. The server verifies the value. */
    @Test
    void everyUploadHasAContentMd5() throws Exception {
        keep(store(), "a", LARGE);

        assertThat(line.heard().stream().filter(request -> request.startsWith("PUT ")))
                .hasSizeGreaterThan(2)
                .allSatisfy(request -> assertThat(request).contains("Content-MD5: "));
    }

    @Test
    void requestsEncryptionForEveryObject() throws Exception {
        var store = store(S3Server.BUCKET, "aws:kms:key-of-backups", OURS);
        keep(store, "a", CONTENT);
        keep(store, "b", LARGE);

        var writes = line.heard().stream()
                .filter(request -> request.startsWith("PUT ") || request.startsWith("POST "))
                .filter(request -> !request.contains("uploadId="))
                .toList();
        assertThat(writes)
                .hasSize(4)
                .allSatisfy(request -> assertThat(request)
                        .contains("x-amz-server-side-encryption: aws:kms")
                        .contains("x-amz-server-side-encryption-aws-kms-key-id: key-of-backups"));
    }

    private static org.assertj.core.api.AbstractThrowableAssert<?, ? extends Throwable> refusal(
            ThrowingCallable work, FailureKind kind) {
        return assertThatThrownBy(work)
                .isInstanceOfSatisfying(
                        OperatorException.class,
                        e -> assertThat(e.failure().kind()).isEqualTo(kind));
    }

    private BackupStore store(String bucket, String encryption, AwsCredentialsProvider credentials) {
        return new EncryptedBackups(
                new ArchiveFiles(new S3Store(options(bucket, encryption), "KUBEONE_SNAPSHOTS", credentials)),
                WorkerKey.in(folder.resolve("keys")));
    }

    private static Backup keep(BackupStore store, String name, byte[] content) {
        var backup =
                Backup.ofSnapshot("demo", name, "test").bytes(content.length).sha256(Sha256.hex(content));
        return store.keep(new BackupContents(backup.build(), "", Map.of()), sink -> sink.write(content));
    }

    private S3Options options(String bucket, String encryption) {
        URI address = line.address();
        return new S3Options(bucket, prefix, Optional.of(address), true, encryption);
    }

    private static AwsCredentialsProvider who(String id, String secret) {
        return StaticCredentialsProvider.create(AwsBasicCredentials.create(id, secret));
    }
}
