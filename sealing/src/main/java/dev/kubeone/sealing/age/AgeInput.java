package dev.kubeone.sealing.age;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/** Decrypts a stream. It returns only authenticated data, and throws {@link AgeException} at the first damage. */
public final class AgeInput extends InputStream {

    private static final int SEALED = AgeOutput.BLOCK + Primitives.TAG;

    private final InputStream payload;
    private final byte[] key;

    /** One block and the first byte of the next one, which shows that it is not the last. */
    private final byte[] sealed = new byte[SEALED + 1];

    private byte[] plain = new byte[0];
    private int position;
    private long number;
    private boolean last;

    /** @param payload the file after its header */
    public AgeInput(InputStream payload, byte[] fileKey) throws IOException {
        this.payload = payload;
        this.key = Primitives.derive(fileKey, payload.readNBytes(AgeOutput.SALT), "payload");
    }

    public static AgeInput open(InputStream file, List<AgeKey> keys) throws IOException {
        return new AgeInput(file, AgeHeader.read(file).fileKey(keys));
    }

    @Override
    public int read() throws IOException {
        var one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        while (length > 0 && position == plain.length) {
            if (last) {
                return -1;
            }
            next();
        }
        var some = Math.min(length, plain.length - position);
        System.arraycopy(plain, position, bytes, offset, some);
        position += some;
        return some;
    }

    private void next() throws IOException {
        var ahead = number == 0 ? 0 : 1;
        sealed[0] = sealed[SEALED];
        var length = ahead + payload.readNBytes(sealed, ahead, sealed.length - ahead);
        var atEnd = length <= SEALED;
        var offset = number * AgeOutput.BLOCK;
        plain = Primitives.decrypt(key, Primitives.nonce(number, atEnd), sealed, Math.min(length, SEALED))
                .orElseThrow(() -> AgeException.damaged(
                        atEnd
                                ? "is truncated after " + offset + " intact bytes, or its last block is damaged"
                                : "is corrupt after " + offset + " intact bytes"));
        position = 0;
        number++;
        last = atEnd;
    }
}
