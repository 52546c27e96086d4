package dev.kubeone.transfer.stores;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.paginators.ListObjectsV2Iterable;

/** Stores files in an S3-compatible store as {@code s3://<bucket>/<prefix>/<path>}. */
public final class S3Store implements FileStore {
    private final S3Options options;
    private final AwsCredentialsProvider credentials;
    private final S3Failures failures;
    private @Nullable S3Client client;

    /** @param variable the environment variable that specifies the bucket */
    public S3Store(S3Options options, String variable) {
        this(options, variable, new S3Credentials());
    }

    public S3Store(S3Options options, String variable, AwsCredentialsProvider credentials) {
        this.options = options;
        this.credentials = credentials;
        this.failures = new S3Failures(options, variable);
    }

    @Override
    public String place(String path) {
        return "s3://" + options.bucket() + "/" + options.under(path);
    }

    @Override
    public List<String> directories(String directory) {
        return list(directory).commonPrefixes().stream()
                .map(found -> name(directory, found.prefix()).replaceFirst("/$", ""))
                .sorted()
                .toList();
    }

    @Override
    public SortedMap<String, Instant> files(String directory) {
        var files = new TreeMap<String, Instant>();
        list(directory).contents().forEach(object -> files.put(name(directory, object.key()), object.lastModified()));
        // Some stores list the directory itself.
        files.remove("");
        return files;
    }

    @Override
    public <T> T read(String path, Reader<T> reader) throws IOException {
        try (var content = new BufferedInputStream(new S3Reader(client(), options.bucket(), options.under(path)))) {
            return reader.read(content);
        } catch (NoSuchKeyException e) {
            var missing = new NoSuchFileException(place(path));
            missing.initCause(e);
            throw missing;
        }
    }

    @Override
    public void write(String path, Writer writer) throws IOException {
        var parts = new S3Parts(client(), options, options.under(path));
        try {
            writer.writeTo(parts);
            parts.finish();
        } catch (IOException | RuntimeException e) {
            parts.abandon(e);
            throw e;
        }
    }

    /** Only another upload can change the time of an object. */
    @Override
    public boolean refresh(String path, Instant after) {
        try {
            return client().headObject(
                            request -> request.bucket(options.bucket()).key(options.under(path)))
                    .lastModified()
                    .isAfter(after);
        } catch (NoSuchKeyException none) {
            return false;
        }
    }

    @Override
    public void delete(String path) {
        client().deleteObject(request -> request.bucket(options.bucket()).key(options.under(path)));
    }

    @Override
    public void removeIncomplete(String directory, Instant before) {
        new S3Leftovers(client(), options).abandon(options.under(directory), before);
    }

    @Override
    public <T> T using(String what, Work<T> work) {
        try {
            return work.run();
        } catch (AwsServiceException e) {
            throw failures.refused(what, e);
        } catch (SdkClientException e) {
            throw failures.unreached(what, e);
        } catch (UncheckedIOException e) {
            throw failures.broken(what, Objects.requireNonNull(e.getCause(), "UncheckedIOException without a cause"));
        } catch (IOException e) {
            throw e.getCause() instanceof NoSuchKeyException missing
                    ? failures.refused(what, missing)
                    : failures.broken(what, e);
        }
    }

    private ListObjectsV2Iterable list(String directory) {
        return client().listObjectsV2Paginator(request -> request.bucket(options.bucket())
                .prefix(options.under(directory))
                .delimiter("/"));
    }

    private String name(String directory, String key) {
        return key.substring(options.under(directory).length());
    }

    /** Created lazily, so that configuration errors are reported to the step that needs the store. */
    private synchronized S3Client client() {
        if (client == null) {
            client = S3Clients.open(options, credentials);
        }
        return client;
    }
}
