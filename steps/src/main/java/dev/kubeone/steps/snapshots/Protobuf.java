package dev.kubeone.steps.snapshots;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The length-delimited fields of a protobuf message. Methods throw {@link IllegalArgumentException} if it is malformed. */
final class Protobuf {
    private final ByteBuffer bytes;

    Protobuf(ByteBuffer bytes) {
        this.bytes = bytes.slice();
    }

    /** An absent field is empty, as in protobuf. */
    Protobuf field(int number) {
        var all = repeated(number);
        return all.isEmpty() ? new Protobuf(ByteBuffer.allocate(0)) : all.get(all.size() - 1);
    }

    Map<String, String> map(int number) {
        var map = new TreeMap<String, String>();
        repeated(number)
                .forEach(entry -> map.put(entry.field(1).text(), entry.field(2).text()));
        return map;
    }

    ByteBuffer bytes() {
        return bytes.duplicate();
    }

    String text() {
        return UTF_8.decode(bytes()).toString();
    }

    private List<Protobuf> repeated(int number) {
        var found = new ArrayList<Protobuf>();
        var rest = bytes();
        while (rest.hasRemaining()) {
            var tag = varint(rest);
            switch ((int) (tag & 7)) {
                case 0 -> varint(rest);
                case 1 -> take(rest, Long.BYTES);
                case 5 -> take(rest, Integer.BYTES);
                case 2 -> {
                    var content = take(rest, varint(rest));
                    if (tag >>> 3 == number) {
                        found.add(new Protobuf(content));
                    }
                }
                default -> throw new IllegalArgumentException("unknown protobuf wire type");
            }
        }
        return found;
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
