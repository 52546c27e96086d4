package dev.kubeone.transfer.stores;

import java.time.Instant;
import java.util.Objects;
import java.util.Set;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.MultipartUpload;
import software.amazon.awssdk.services.s3.model.S3Exception;

/**
 * Aborts multipart uploads that a dead worker left incomplete. They do not appear in object listings but incur storage
 * charges.
 */
final class S3Leftovers {
    /** Forbidden, method not allowed, not implemented. */
    private static final Set<Integer> CANNOT = Set.of(403, 405, 501);

    private final S3Client client;
    private final S3Options options;

    S3Leftovers(S3Client client, S3Options options) {
        this.client = client;
        this.options = options;
    }

    /**
     * Aborts the incomplete uploads under a prefix. If the store does not support or permit listing them, they are left to the
     * bucket's lifecycle rules; no snapshot depends on them.
     */
    void abandon(String prefix, Instant startedBefore) {
        try {
            client
                    .listMultipartUploadsPaginator(
                            request -> request.bucket(options.bucket()).prefix(prefix))
                    .uploads()
                    .stream()
                    .filter(upload -> Objects.requireNonNullElse(upload.initiated(), Instant.now())
                            .isBefore(startedBefore))
                    .forEach(this::abandon);
        } catch (S3Exception e) {
            if (!CANNOT.contains(e.statusCode())) {
                throw e;
            }
        }
    }

    private void abandon(MultipartUpload upload) {
        client.abortMultipartUpload(
                request -> request.bucket(options.bucket()).key(upload.key()).uploadId(upload.uploadId()));
    }
}
