package dev.kubeone.sealing.age;

import com.google.crypto.tink.subtle.Random;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/** Encrypts a stream. The file is valid only after {@link #finish}, so an aborted one is detected as truncated. */
public final class AgeOutput extends OutputStream {

    static final int BLOCK = 64 * 1024;
    static final int SALT = 16;

    private final OutputStream file;
    private final byte[] key;
    private final byte[] block = new byte[BLOCK];
    private int filled;
    private long number;

    /** Writes the header. */
    public AgeOutput(OutputStream file, List<String> recipients) throws IOException {
        this(file, writeHeader(file, recipients));
    }

    /** Writes only the payload, for a reader that gets the file key in another way. */
    public AgeOutput(OutputStream file, byte[] fileKey) throws IOException {
        var salt = Random.randBytes(SALT);
        this.file = file;
        this.key = Primitives.derive(fileKey, salt, "payload");
        file.write(salt);
    }

    private static byte[] writeHeader(OutputStream file, List<String> recipients) throws IOException {
        var fileKey = AgeHeader.newFileKey();
        AgeHeader.of(fileKey, recipients).write(file);
        return fileKey;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        for (var done = 0; done < length; ) {
            if (filled == BLOCK) {
                seal(false);
            }
            var some = Math.min(BLOCK - filled, length - done);
            System.arraycopy(bytes, offset + done, block, filled, some);
            filled += some;
            done += some;
        }
    }

    /** Writes the last block. The underlying stream stays open. */
    public void finish() throws IOException {
        seal(true);
    }

    private void seal(boolean last) throws IOException {
        file.write(Primitives.encrypt(key, Primitives.nonce(number++, last), block, filled));
        filled = 0;
    }
}
