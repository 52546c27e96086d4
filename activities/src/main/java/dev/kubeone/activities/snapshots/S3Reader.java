package dev.kubeone.activities.snapshots;

import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;

/** Downloads an object, and resumes from the current offset if the connection is lost. */
final class S3Reader {
    private static final int BREAKS = 5;

    private final S3Client client;
    private final String bucket;
    private final String key;
    private long done;
    private long size = -1;
    private String tag = "";

    S3Reader(S3Client client, String bucket, String key) {
        this.client = client;
        this.bucket = bucket;
        this.key = key;
    }

    /** @throws IOException if the connection is lost too often or writing to the sink fails */
    void into(OutputStream sink) throws IOException {
        for (var breaks = 0; !whole(); breaks++) {
            try (var content = rest()) {
                copy(content, sink);
            } catch (BrokenException e) {
                if (breaks == BREAKS) {
                    throw new IOException(
                            "the connection was lost " + (breaks + 1) + " times, most recently after " + done + " of "
                                    + size + " bytes: " + e.getMessage(),
                            e);
                }
            }
        }
    }

    private boolean whole() {
        return size >= 0 && done >= size;
    }

    /** Requests the whole object, or the remaining range of the same version. */
    private ResponseInputStream<GetObjectResponse> rest() {
        var content = client.getObject(request -> {
            request.bucket(bucket).key(key);
            if (done > 0) {
                request.range("bytes=" + done + "-").ifMatch(tag);
            }
        });
        size = done + content.response().contentLength();
        tag = content.response().eTag();
        return content;
    }

    private void copy(ResponseInputStream<GetObjectResponse> content, OutputStream sink) throws IOException {
        var piece = new byte[64 * 1024];
        for (var some = next(content, piece); some >= 0; some = next(content, piece)) {
            sink.write(piece, 0, some);
            done += some;
        }
        if (!whole()) {
            content.abort();
            // The JDK client reports a lost connection as the end of the stream.
            throw new BrokenException(new EOFException("unexpected end of stream"));
        }
    }

    private static int next(ResponseInputStream<GetObjectResponse> content, byte[] piece) throws BrokenException {
        try {
            return content.read(piece);
        } catch (IOException e) {
            content.abort();
            throw new BrokenException(e);
        }
    }

    /** A failure to read from the store, as opposed to a failure of the sink. */
    private static final class BrokenException extends IOException {
        private static final long serialVersionUID = 1L;

        BrokenException(IOException cause) {
            super(cause.getMessage(), cause);
        }
    }
}
