package dev.kubeone.transfer.http;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodySubscribers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The body of a download. A read fails if nothing arrives within the limit. */
final class StreamedBody extends FilterInputStream {
    private final Duration limit;

    private StreamedBody(InputStream body, Duration limit) {
        super(body);
        this.limit = limit;
    }

    /** Any body but that of a success is discarded, so that only then must the caller close the stream. */
    static HttpResponse.BodyHandler<InputStream> handler(Duration limit) {
        return response -> response.statusCode() == 200
                ? BodySubscribers.mapping(BodySubscribers.ofInputStream(), body -> new StreamedBody(body, limit))
                : BodySubscribers.replacing(InputStream.nullInputStream());
    }

    @Override
    public int read() throws IOException {
        var one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        var arrival =
                new CompletableFuture<Boolean>().completeOnTimeout(false, limit.toMillis(), TimeUnit.MILLISECONDS);
        var unused = arrival.thenAccept(this::closeUnless);
        try {
            return in.read(buffer, offset, length);
        } catch (IOException e) {
            throw new IOException(
                    arrival.isDone() ? "no data within " + limit.toSeconds() + " s" : "the download was cut off", e);
        } finally {
            arrival.complete(true);
        }
    }

    private void closeUnless(boolean arrived) {
        try {
            if (!arrived) {
                close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
