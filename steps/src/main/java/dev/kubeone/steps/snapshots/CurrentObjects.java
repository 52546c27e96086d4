package dev.kubeone.steps.snapshots;

import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** Reads the latest revision of Kubernetes objects from a snapshot or a copy of etcd's database. */
public final class CurrentObjects {
    private static final String REGISTRY = "/registry/";

    /** etcd stores values by revision: two numbers and a separator. A deletion has one more byte. */
    private static final int REVISION = 17;

    /** @param summary empty for a deletion */
    private record Revision<T>(long number, String key, Optional<T> summary) {}

    /** @param revision of the last change to an object that has a summary, or of the last deletion */
    record Found<T>(SortedMap<String, T> objects, long revision) {}

    private CurrentObjects() {}

    /**
     * Returns the summaries by key, or empty if the file has an unknown format. Keys lack the prefix /registry/.
     *
     * @param summary returns empty for a revision that is to be ignored
     */
    public static <T> Optional<SortedMap<String, T>> read(
            Consumer<OutputStream> database, BiFunction<String, StoredObject, Optional<T>> summary) {
        return withRevision(database, summary).map(Found::objects);
    }

    static <T> Optional<Found<T>> withRevision(
            Consumer<OutputStream> database, BiFunction<String, StoredObject, Optional<T>> summary) {
        var bucket = new BoltBucket<Revision<T>>("key", (revision, keyValue) -> revision(revision, keyValue, summary));
        database.accept(bucket);
        return bucket.entries().map(oldestFirst -> {
            var latest = new TreeMap<String, T>();
            oldestFirst.forEach(each -> each.summary()
                    .ifPresentOrElse(value -> latest.put(each.key(), value), () -> latest.remove(each.key())));
            return new Found<>(
                    latest,
                    oldestFirst.stream().mapToLong(Revision::number).max().orElse(0));
        });
    }

    private static <T> Optional<Revision<T>> revision(
            ByteBuffer revision, ByteBuffer keyValue, BiFunction<String, StoredObject, Optional<T>> summary) {
        if (revision.limit() < REVISION || revision.get(Long.BYTES) != '_') {
            return Optional.empty();
        }
        var message = new Protobuf(keyValue);
        var path = message.field(1).text();
        if (!path.startsWith(REGISTRY)) {
            return Optional.empty();
        }
        var key = path.substring(REGISTRY.length());
        var number = revision.duplicate().order(ByteOrder.BIG_ENDIAN).getLong(0);
        return revision.limit() > REVISION
                ? Optional.of(new Revision<>(number, key, Optional.empty()))
                : summary.apply(key, new StoredObject(message.field(5).bytes()))
                        .map(value -> new Revision<>(number, key, Optional.of(value)));
    }
}
