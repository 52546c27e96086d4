package dev.kubeone.transfer.stores;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;

/** Downloads an object, and resumes from the current offset if the connection is lost. */
final class S3Reader extends InputStream {

    private static final int BREAKS = 5;

    private final S3Client client;
    private final String bucket;
    private final String key;
    private @Nullable ResponseInputStream<GetObjectResponse> content;
    private int breaks;
    private long done;
    private long size = -1;
    private String tag = "";

    S3Reader(S3Client client, String bucket, String key) {
        this.client = client;
        this.bucket = bucket;
        this.key = key;
    }

    @Override
    public int read() throws IOException {
        var one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        while (!whole()) {
            var open = content == null ? rest() : content;
            try {
                var some = open.read(bytes, offset, length);
                if (some >= 0) {
                    done += some;
                    return some;
                }
                if (!whole()) {
                    // The JDK client reports a lost connection as the end of the stream.
                    throw new EOFException("unexpected end of stream");
                }
            } catch (IOException e) {
                open.abort();
                content = null;
                if (breaks++ == BREAKS) {
                    throw new IOException(
                            "the connection was lost " + breaks + " times, most recently after " + done + " of " + size
                                    + " bytes: " + e.getMessage(),
                            e);
                }
            }
        }
        return -1;
    }

    /** Does not download the part that has not been read. */
    @Override
    public void close() throws IOException {
        var open = content;
        content = null;
        if (open != null && whole()) {
            open.close();
        } else if (open != null) {
            open.abort();
        }
    }

    private boolean whole() {
        return size >= 0 && done >= size;
    }

    /** Requests the whole object, or the remaining range of the same version. */
    private ResponseInputStream<GetObjectResponse> rest() {
        var rest = client.getObject(request -> {
            request.bucket(bucket).key(key);
            if (done > 0) {
                request.range("bytes=" + done + "-").ifMatch(tag);
            }
        });
        size = done + rest.response().contentLength();
        tag = rest.response().eTag();
        content = rest;
        return rest;
    }
}
