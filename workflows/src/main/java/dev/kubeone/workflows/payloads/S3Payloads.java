package dev.kubeone.workflows.payloads;

import dev.kubeone.workflows.stores.S3Clients;
import dev.kubeone.workflows.stores.S3Failures;
import dev.kubeone.workflows.stores.S3Options;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;

/** Stores payloads in a bucket shared across machines: {@code s3://<bucket>/<prefix>/<workflow>/<digest>}. */
final class S3Payloads implements PayloadStore {
    /** A payload newer than this is not uploaded again. Must be well below the cleanup grace period. */
    private static final Duration FRESH = Duration.ofHours(12);

    private final S3Options options;
    private final AwsCredentialsProvider credentials;
    private final S3Failures failures;
    private @Nullable S3Client client;

    /** @param variable the environment variable that specifies the bucket */
    S3Payloads(S3Options options, AwsCredentialsProvider credentials, String variable) {
        this.options = options;
        this.credentials = credentials;
        this.failures = new S3Failures(options, variable);
    }

    @Override
    public void put(Key key, byte[] bytes) {
        using("store a payload of " + bytes.length + " bytes", s3 -> {
            if (!putSince(s3, key, Instant.now().minus(FRESH))) {
                s3.putObject(request(key), RequestBody.fromBytes(bytes));
            }
            return key;
        });
    }

    private PutObjectRequest request(Key key) {
        var request = PutObjectRequest.builder().bucket(options.bucket()).key(path(key));
        options.algorithm().ifPresent(request::serverSideEncryption);
        options.kmsKey().ifPresent(request::ssekmsKeyId);
        return request.build();
    }

    private boolean putSince(S3Client s3, Key key, Instant then) {
        try {
            return s3.headObject(request -> request.bucket(options.bucket()).key(path(key)))
                    .lastModified()
                    .isAfter(then);
        } catch (NoSuchKeyException none) {
            return false;
        }
    }

    @Override
    public byte[] get(Key key) {
        return using(
                "read a payload of " + key.owner(),
                s3 -> s3.getObjectAsBytes(
                                request -> request.bucket(options.bucket()).key(path(key)))
                        .asByteArray());
    }

    @Override
    public List<String> owners() {
        var root = options.under("");
        return using(
                "list payloads",
                s3 -> s3
                        .listObjectsV2Paginator(request ->
                                request.bucket(options.bucket()).prefix(root).delimiter("/"))
                        .commonPrefixes()
                        .stream()
                        .map(folder -> folder.prefix()
                                .substring(root.length(), folder.prefix().length() - 1))
                        .map(name -> URLDecoder.decode(name, StandardCharsets.UTF_8))
                        .toList());
    }

    @Override
    public List<Kept> of(String owner) {
        var folder = folder(owner);
        return using(
                "list payloads",
                s3 ->
                        s3
                                .listObjectsV2Paginator(request ->
                                        request.bucket(options.bucket()).prefix(folder))
                                .contents()
                                .stream()
                                .map(object -> new Kept(
                                        new Key(owner, object.key().substring(folder.length())), object.lastModified()))
                                .toList());
    }

    @Override
    public void remove(Key key) {
        using(
                "remove a payload of " + key.owner(),
                s3 -> s3.deleteObject(
                        request -> request.bucket(options.bucket()).key(path(key))));
    }

    private String folder(String owner) {
        return options.under(URLEncoder.encode(owner, StandardCharsets.UTF_8) + "/");
    }

    private String path(Key key) {
        return folder(key.owner()) + key.sha256();
    }

    private <T> T using(String what, Function<S3Client, T> work) {
        try {
            return work.apply(client());
        } catch (AwsServiceException e) {
            throw failures.refused(what, e);
        } catch (SdkClientException e) {
            throw failures.unreached(what, e);
        }
    }

    /** Created lazily, because most commands have no large payloads. */
    private synchronized S3Client client() {
        if (client == null) {
            client = S3Clients.open(options, credentials);
        }
        return client;
    }
}
