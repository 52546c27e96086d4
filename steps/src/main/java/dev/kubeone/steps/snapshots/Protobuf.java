package dev.kubeone.steps.snapshots;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The fields of a protobuf message. Methods throw {@link IllegalArgumentException} if it is malformed. */
public final class Protobuf {
    private static final int NUMBER = 0;
    private static final int BYTES = 2;

    private final ByteBuffer bytes;

    public Protobuf(ByteBuffer bytes) {
        this.bytes = bytes.slice();
    }

    /** An absent field is empty, as in protobuf. */
    public Protobuf field(int number) {
        var all = repeated(number);
        return all.isEmpty() ? new Protobuf(ByteBuffer.allocate(0)) : all.get(all.size() - 1);
    }

    Map<String, String> map(int number) {
        var map = new TreeMap<String, String>();
        repeated(number)
                .forEach(entry -> map.put(entry.field(1).text(), entry.field(2).text()));
        return map;
    }

    public ByteBuffer bytes() {
        return bytes.duplicate();
    }

    public String text() {
        return UTF_8.decode(bytes()).toString();
    }

    /** The values of an integer field that is not packed. */
    public List<Long> numbers(int number) {
        return values(number, NUMBER).stream().map(Protobuf::varint).toList();
    }

    public List<Protobuf> repeated(int number) {
        return values(number, BYTES).stream().map(Protobuf::new).toList();
    }

    private List<ByteBuffer> values(int number, int wireType) {
        var found = new ArrayList<ByteBuffer>();
        var rest = bytes();
        while (rest.hasRemaining()) {
            var tag = varint(rest);
            var value = value(rest, (int) (tag & 7));
            if (tag >>> 3 == number && (tag & 7) == wireType) {
                found.add(value);
            }
        }
        return found;
    }

    private static ByteBuffer value(ByteBuffer rest, int wireType) {
        return switch (wireType) {
            case NUMBER -> {
                var start = rest.position();
                varint(rest);
                yield rest.slice(start, rest.position() - start);
            }
            case BYTES -> take(rest, varint(rest));
            case 1 -> take(rest, Long.BYTES);
            case 5 -> take(rest, Integer.BYTES);
            default -> throw new IllegalArgumentException("unknown protobuf wire type");
        };
    }

    private static ByteBuffer take(ByteBuffer rest, long length) {
        if (length < 0 || length > rest.remaining()) {
            throw new IllegalArgumentException("truncated protobuf field");
        }
        var start = rest.position();
        return rest.position(start + (int) length).slice(start, (int) length);
    }

    private static long varint(ByteBuffer rest) {
        long value = 0;
        for (var shift = 0; shift < Long.SIZE && rest.hasRemaining(); shift += 7) {
            var next = rest.get();
            value |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw new IllegalArgumentException("truncated protobuf number");
    }
}
