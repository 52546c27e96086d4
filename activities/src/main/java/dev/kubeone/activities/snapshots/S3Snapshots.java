package dev.kubeone.activities.snapshots;

import static dev.kubeone.activities.snapshots.SnapshotFiles.CONTENT;
import static dev.kubeone.activities.snapshots.SnapshotFiles.RECORD;
import static dev.kubeone.activities.snapshots.SnapshotFiles.safe;

import dev.kubeone.steps.snapshots.Snapshot;
import dev.kubeone.steps.snapshots.SnapshotStore;
import dev.kubeone.workflows.stores.S3Clients;
import dev.kubeone.workflows.stores.S3Credentials;
import dev.kubeone.workflows.stores.S3Failures;
import dev.kubeone.workflows.stores.S3Options;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Object;

/**
 * Stores snapshots in an S3-compatible store as {@code s3://<bucket>/<prefix>/<cluster>/<name>.db}, each with a
 * metadata record. A snapshot is listed once its record is written, which happens after its content has been verified.
 */
public final class S3Snapshots implements SnapshotStore {
    private final S3Options options;
    private final AwsCredentialsProvider credentials;
    private final S3Failures failures;
    private @Nullable S3Client client;

    public S3Snapshots(S3Options options) {
        this(options, new S3Credentials());
    }

    S3Snapshots(S3Options options, AwsCredentialsProvider credentials) {
        this.options = options;
        this.credentials = credentials;
        this.failures = new S3Failures(options, "KUBEONE_SNAPSHOTS");
    }

    /** Returns the files of backups in the same bucket. */
    public ArchiveFiles archives() {
        return new S3Archives(this, options);
    }

    @Override
    public String place(String cluster, String name) {
        return "s3://" + options.bucket() + "/" + key(cluster, name, CONTENT);
    }

    @Override
    public void keep(Snapshot snapshot, Content content) {
        var place = place(snapshot.cluster(), snapshot.name());
        using("store the snapshot " + place, () -> {
            removeIncomplete(snapshot.cluster());
            write(key(snapshot, CONTENT), content);
            Digests.require(snapshot, sink -> readKey(key(snapshot, CONTENT), sink), place);
            write(key(snapshot, RECORD), sink -> sink.write(SnapshotFiles.toRecord(snapshot)));
            return place;
        });
    }

    @Override
    public List<Snapshot> list(String cluster) {
        return using(
                "list snapshots",
                () -> keys(cluster).stream()
                        .filter(key -> key.endsWith(RECORD))
                        .map(this::record)
                        .sorted(Comparator.comparing(Snapshot::name).reversed())
                        .toList());
    }

    @Override
    public void read(Snapshot snapshot, OutputStream sink) {
        using("read the snapshot " + place(snapshot.cluster(), snapshot.name()), () -> {
            readKey(key(snapshot, CONTENT), sink);
            return snapshot;
        });
    }

    /** Deletes the record first, so that a listed snapshot always has content. */
    @Override
    public void delete(Snapshot snapshot) {
        using("delete an old snapshot", () -> {
            deleteKey(key(snapshot, RECORD));
            deleteKey(key(snapshot, CONTENT));
            return snapshot;
        });
    }

    void write(String key, Content content) throws IOException {
        var parts = new S3Parts(client(), options, key);
        try {
            content.writeTo(parts);
            parts.finish();
        } catch (IOException | RuntimeException e) {
            parts.abandon(e);
            throw e;
        }
    }

    private void readKey(String key, OutputStream sink) throws IOException {
        new S3Reader(client(), options.bucket(), key).into(sink);
    }

    private void deleteKey(String key) {
        client().deleteObject(request -> request.bucket(options.bucket()).key(key));
    }

    private Snapshot record(String key) {
        try {
            var record = new ByteArrayOutputStream();
            readKey(key, record);
            return SnapshotFiles.fromRecord(record.toByteArray());
        } catch (IOException e) {
            throw new UncheckedIOException(key + ": " + e.getMessage(), e);
        }
    }

    /** Removes what dead workers left behind: content without a record, and incomplete uploads. */
    private void removeIncomplete(String cluster) {
        var keys = keys(cluster);
        keys.stream()
                .filter(key -> key.endsWith(CONTENT)
                        && !keys.contains(key.substring(0, key.length() - CONTENT.length()) + RECORD))
                .forEach(this::deleteKey);
        new S3Leftovers(client(), options).abandon(options.under(safe(cluster) + "/"), Instant.MAX);
    }

    private Set<String> keys(String cluster) {
        var keys = new TreeSet<String>();
        client()
                .listObjectsV2Paginator(request ->
                        request.bucket(options.bucket()).prefix(options.under(SnapshotFiles.safe(cluster) + "/")))
                .contents()
                .stream()
                .map(S3Object::key)
                .forEach(keys::add);
        return keys;
    }

    private String key(Snapshot snapshot, String ending) {
        return key(snapshot.cluster(), snapshot.name(), ending);
    }

    private String key(String cluster, String name, String ending) {
        return options.under(safe(cluster) + "/" + safe(name) + ending);
    }

    /** Created lazily, so that configuration errors are reported to the step that needs the store. */
    synchronized S3Client client() {
        if (client == null) {
            client = S3Clients.open(options, credentials);
        }
        return client;
    }

    <T> T using(String what, Work<T> work) {
        try {
            return work.run();
        } catch (AwsServiceException e) {
            throw failures.refused(what, e);
        } catch (SdkClientException e) {
            throw failures.unreached(what, e);
        } catch (UncheckedIOException e) {
            throw failures.broken(what, Objects.requireNonNull(e.getCause(), "UncheckedIOException without a cause"));
        } catch (IOException e) {
            throw failures.broken(what, e);
        }
    }

    interface Work<T> {
        T run() throws IOException;
    }
}
