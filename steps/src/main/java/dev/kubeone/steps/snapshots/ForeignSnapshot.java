package dev.kubeone.steps.snapshots;

import dev.kubeone.catalog.releases.KubernetesVersion;
import dev.kubeone.model.backup.BackupBuilder;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;

/**
 * What the objects in a snapshot without metadata say about it. Field numbers are those of Kubernetes' generated.proto files.
 *
 * @param takenAtMs the last renewal of a Lease, which happens every two seconds; a file's own time changes when it is copied
 * @param version that of the oldest API server
 */
public record ForeignSnapshot(long takenAtMs, String version, long revision, long keys, long bytes) {
    private static final String LEASES = "leases/";
    private static final String API_SERVERS = "pods/kube-system/kube-apiserver-";
    private static final Pattern TAG = Pattern.compile(":v(\\d+\\.\\d+\\.\\d+)");

    private record Hint(long renewedAtMs, String image) {}

    private static final Hint NONE = new Hint(0, "");

    /**
     * Inspects the content on its way to the sink.
     *
     * @throws OperatorException of kind REFUSED_BY_GUARD if it is not a readable snapshot of a kubeadm cluster
     */
    public static ForeignSnapshot copy(BackupStore.Content content, OutputStream sink) throws IOException {
        var bytes = new AtomicLong();
        try {
            var found = CurrentObjects.withRevision(
                            parser -> bytes.set(copy(content, sink, parser)), ForeignSnapshot::hint)
                    .orElseThrow(() -> refused("its database is damaged or has an unknown format"));
            var hints = found.objects().values();
            var renewed = hints.stream()
                    .mapToLong(Hint::renewedAtMs)
                    .filter(ms -> ms > 0)
                    .max();
            return new ForeignSnapshot(
                    renewed.orElseThrow(() -> refused("it has no readable Lease of a Kubernetes cluster")),
                    version(hints),
                    found.revision(),
                    hints.size(),
                    bytes.get());
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Returns the size. */
    private static long copy(BackupStore.Content content, OutputStream sink, OutputStream parser) {
        var both = new OutputStream() {
            long size;

            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                sink.write(bytes, offset, length);
                parser.write(bytes, offset, length);
                size += length;
            }
        };
        try {
            content.writeTo(both);
            return both.size;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Optional<Hint> hint(String key, StoredObject object) {
        if (key.startsWith(LEASES)) {
            var seconds = object.object().field(2).field(4).numbers(1);
            return Optional.of(seconds.isEmpty() ? NONE : new Hint(seconds.get(0) * 1000, ""));
        }
        return Optional.of(
                key.startsWith(API_SERVERS)
                        ? new Hint(
                                0,
                                object.object().field(2).repeated(2).stream()
                                        .map(container -> container.field(2).text())
                                        .findFirst()
                                        .orElse(""))
                        : NONE);
    }

    private static String version(Collection<Hint> hints) {
        return hints.stream()
                .flatMap(hint -> TAG.matcher(hint.image()).results())
                .flatMap(tag -> KubernetesVersion.parse(tag.group(1)).stream())
                .min(Comparator.naturalOrder())
                .orElseThrow(() -> refused("it has no readable API server pod, so its Kubernetes version is unknown"))
                .toString();
    }

    /** Adds what was found to the metadata. */
    public BackupBuilder addedTo(BackupBuilder backup) {
        return backup.kubernetesVersion(version)
                .takenAtMs(takenAtMs)
                .bytes(bytes)
                .revision(revision)
                .keys(keys);
    }

    private static OperatorException refused(String why) {
        return FailureKind.REFUSED_BY_GUARD.error(
                "read the etcd snapshot",
                "",
                why,
                "use another snapshot of this cluster's etcd; nothing was stored or changed");
    }
}
