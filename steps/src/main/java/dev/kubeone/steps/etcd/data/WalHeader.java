package dev.kubeone.steps.etcd.data;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;

/**
 * The IDs at the start of every file of etcd's write-ahead log. A record is a little-endian frame header and a Protocol
 * Buffers message. The first record is a checksum, and the second contains the IDs.
 */
record WalHeader(String memberId, String clusterId) {

    private static final int METADATA = 1;

    /** Returns empty if the bytes are not such a header. */
    static Optional<WalHeader> parse(byte[] start) {
        try {
            var bytes = ByteBuffer.wrap(start).order(ByteOrder.LITTLE_ENDIAN);
            var frame = bytes.getLong();
            var padding = frame < 0 ? (int) (frame >>> 56) & 7 : 0;
            bytes.position(Long.BYTES + (int) frame + padding + Long.BYTES);
            if (field(bytes, 0x08) != METADATA) {
                return Optional.empty();
            }
            field(bytes, 0x10); // checksum
            field(bytes, 0x1a); // length of the data
            return Optional.of(new WalHeader(
                    Long.toUnsignedString(field(bytes, 0x08)), Long.toUnsignedString(field(bytes, 0x10))));
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Reads the tag and the varint that follows it. */
    private static long field(ByteBuffer bytes, int tag) {
        if (bytes.get() != tag) {
            throw new IllegalArgumentException("unexpected field");
        }
        var value = 0L;
        for (var shift = 0; shift < Long.SIZE; shift += 7) {
            var next = bytes.get();
            value |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw new IllegalArgumentException("varint is too long");
    }
}
