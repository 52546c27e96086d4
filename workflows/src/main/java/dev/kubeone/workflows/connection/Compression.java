package dev.kubeone.workflows.connection;

import com.google.protobuf.ByteString;
import dev.kubeone.workflows.payloads.LargePayloads;
import io.temporal.api.common.v1.Payload;
import io.temporal.common.converter.DataConverterException;
import java.io.IOException;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * Compresses a payload that cannot be offloaded and would exceed the server's limit, such as the status of a run with 7,000 steps.
 * The server would terminate that run when it completes.
 */
final class Compression {
    private static final String KEY = "compression";
    private static final int MOST_BYTES = 64_000_000;

    private Compression() {}

    /** Smaller payloads stay readable in the Web UI. */
    static Payload ifTooLarge(Payload payload) {
        if (payload.getSerializedSize() < LargePayloads.MOST_INLINE) {
            return payload;
        }
        var packed = ByteString.newOutput();
        try (var gzip = new GZIPOutputStream(packed)) {
            payload.getData().writeTo(gzip);
        } catch (IOException e) {
            throw new DataConverterException(e);
        }
        return payload.toBuilder()
                .putMetadata(KEY, ByteString.copyFromUtf8("gzip"))
                .setData(packed.toByteString())
                .build();
    }

    static Payload undone(Payload payload) {
        if (!payload.containsMetadata(KEY)) {
            return payload;
        }
        try (var gzip = new GZIPInputStream(payload.getData().newInput())) {
            return payload.toBuilder()
                    .setData(ByteString.copyFrom(gzip.readNBytes(MOST_BYTES)))
                    .build();
        } catch (IOException e) {
            throw new DataConverterException(e);
        }
    }
}
