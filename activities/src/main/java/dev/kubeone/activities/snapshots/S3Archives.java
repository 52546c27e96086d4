package dev.kubeone.activities.snapshots;

import static dev.kubeone.activities.snapshots.SnapshotFiles.safe;

import dev.kubeone.steps.snapshots.SnapshotStore.Content;
import dev.kubeone.workflows.stores.S3Options;
import java.io.BufferedInputStream;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;

/** Stores the files of backups in the bucket of an {@link S3Snapshots}, and shares its connection. */
final class S3Archives implements ArchiveFiles {

    private final S3Snapshots store;
    private final S3Options options;

    S3Archives(S3Snapshots store, S3Options options) {
        this.store = store;
        this.options = options;
    }

    @Override
    public String place(String cluster, String file) {
        return "s3://" + options.bucket() + "/" + key(cluster, file);
    }

    @Override
    public List<String> clusters() {
        return under(options.under(DIRECTORY + "/")).stream()
                .map(key -> key.replaceFirst("/.*", ""))
                .distinct()
                .toList();
    }

    @Override
    public List<String> list(String cluster) {
        return under(prefix(cluster));
    }

    @Override
    public <T> Optional<T> read(String cluster, String file, Reader<T> reader) {
        return store.using("read " + place(cluster, file), () -> {
            try (var content =
                    new BufferedInputStream(new S3Reader(store.client(), options.bucket(), key(cluster, file)))) {
                return Optional.of(reader.read(content));
            } catch (NoSuchKeyException missing) {
                return Optional.empty();
            }
        });
    }

    @Override
    public void write(String cluster, String file, Content content) {
        store.using("store " + place(cluster, file), () -> {
            new S3Leftovers(store.client(), options)
                    .abandon(prefix(cluster), Instant.now().minus(ABANDONED));
            store.write(key(cluster, file), content);
            return file;
        });
    }

    @Override
    public void delete(String cluster, String file) {
        store.using(
                "delete " + place(cluster, file),
                () -> store.client()
                        .deleteObject(
                                request -> request.bucket(options.bucket()).key(key(cluster, file))));
    }

    private List<String> under(String prefix) {
        return store.using(
                "list backups",
                () -> store
                        .client()
                        .listObjectsV2Paginator(
                                request -> request.bucket(options.bucket()).prefix(prefix))
                        .contents()
                        .stream()
                        .map(object -> object.key().substring(prefix.length()))
                        .filter(name -> !name.isEmpty())
                        .sorted()
                        .toList());
    }

    private String prefix(String cluster) {
        return options.under(DIRECTORY + "/" + safe(cluster) + "/");
    }

    private String key(String cluster, String file) {
        return prefix(cluster) + safe(file);
    }
}
