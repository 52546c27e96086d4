package dev.kubeone.transfer.stores;

import java.io.ByteArrayInputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.NoSuchUploadException;

/**
 * Uploads a stream of any size in parts. One part is buffered in memory, so that it can be resent without rereading the
 * source. The object appears atomically when {@link #finish} is called. A small object is sent in a single request.
 */
public final class S3Parts extends OutputStream {
    /** S3 allows 10,000 parts, which is enough for 160 GiB. */
    public static final int PART = 16 * 1024 * 1024;

    private static final String TYPE = "application/octet-stream";

    private final S3Client client;
    private final S3Options options;
    private final String key;
    private final List<CompletedPart> sent = new ArrayList<>();
    private byte[] part = new byte[0];
    private int filled;
    private String upload = "";

    S3Parts(S3Client client, S3Options options, String key) {
        this.client = client;
        this.options = options;
        this.key = key;
    }

    @Override
    public void write(int b) {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        var from = offset;
        var end = offset + length;
        while (from < end) {
            if (filled == PART) {
                send();
            }
            var some = Math.min(PART - filled, end - from);
            if (filled + some > part.length) {
                part = Arrays.copyOf(part, Math.min(PART, Math.max(filled + some, 2 * part.length)));
            }
            System.arraycopy(bytes, from, part, filled, some);
            filled += some;
            from += some;
        }
    }

    /** Completes the upload. */
    void finish() {
        if (upload.isEmpty()) {
            client.putObject(
                    request -> {
                        request.bucket(options.bucket()).key(key);
                        options.algorithm().ifPresent(request::serverSideEncryption);
                        options.kmsKey().ifPresent(request::ssekmsKeyId);
                    },
                    body());
            return;
        }
        send();
        try {
            client.completeMultipartUpload(request -> request.bucket(options.bucket())
                    .key(key)
                    .uploadId(upload)
                    .multipartUpload(parts -> parts.parts(sent)));
        } catch (NoSuchUploadException e) {
            // Either an earlier attempt succeeded and its response was lost, or the upload was aborted. Check whether
            // the object exists.
            client.headObject(request -> request.bucket(options.bucket()).key(key));
        }
    }

    /** Aborts the multipart upload. If the store is unreachable, cleanup is left to its lifecycle rules. */
    void abandon(Throwable reason) {
        if (upload.isEmpty()) {
            return;
        }
        try {
            client.abortMultipartUpload(
                    request -> request.bucket(options.bucket()).key(key).uploadId(upload));
        } catch (SdkException e) {
            reason.addSuppressed(e);
        }
    }

    private void send() {
        if (upload.isEmpty()) {
            upload = client.createMultipartUpload(request -> {
                        request.bucket(options.bucket()).key(key);
                        options.algorithm().ifPresent(request::serverSideEncryption);
                        options.kmsKey().ifPresent(request::ssekmsKeyId);
                    })
                    .uploadId();
        }
        var number = sent.size() + 1;
        var tag = client.uploadPart(
                        request -> request.bucket(options.bucket())
                                .key(key)
                                .uploadId(upload)
                                .partNumber(number),
                        body())
                .eTag();
        sent.add(CompletedPart.builder().partNumber(number).eTag(tag).build());
        filled = 0;
    }

    private RequestBody body() {
        return RequestBody.fromContentProvider(() -> new ByteArrayInputStream(part, 0, filled), filled, TYPE);
    }
}
