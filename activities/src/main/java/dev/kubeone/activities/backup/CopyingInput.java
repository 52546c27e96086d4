package dev.kubeone.activities.backup;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** Writes everything that is read from a stream to another one. */
final class CopyingInput extends InputStream {

    private final InputStream source;
    private final OutputStream copy;

    CopyingInput(InputStream source, OutputStream copy) {
        this.source = source;
        this.copy = copy;
    }

    @Override
    public int read() throws IOException {
        var value = source.read();
        if (value >= 0) {
            copy.write(value);
        }
        return value;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        var some = source.read(bytes, offset, length);
        if (some > 0) {
            copy.write(bytes, offset, some);
        }
        return some;
    }
}
