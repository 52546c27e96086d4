package dev.kubeone.steps.snapshots;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A protobuf message without a schema, or a value in one. Methods throw {@link IllegalArgumentException} if it is malformed. */
public final class Protobuf {
    private final ByteString bytes;

    public Protobuf(ByteBuffer bytes) {
        this(ByteString.copyFrom(bytes.slice()));
    }

    private Protobuf(ByteString bytes) {
        this.bytes = bytes;
    }

    /** An absent field is empty, as in protobuf. */
    public Protobuf field(int number) {
        var all = repeated(number);
        return all.isEmpty() ? new Protobuf(ByteString.EMPTY) : all.get(all.size() - 1);
    }

    Map<String, String> map(int number) {
        var map = new TreeMap<String, String>();
        repeated(number)
                .forEach(entry -> map.put(entry.field(1).text(), entry.field(2).text()));
        return map;
    }

    public ByteBuffer bytes() {
        return bytes.asReadOnlyByteBuffer().slice();
    }

    public String text() {
        return bytes.toStringUtf8();
    }

    /** The values of an integer field that is not packed. */
    public List<Long> numbers(int number) {
        return values(number).getVarintList();
    }

    public List<Protobuf> repeated(int number) {
        return values(number).getLengthDelimitedList().stream()
                .map(Protobuf::new)
                .toList();
    }

    private UnknownFieldSet.Field values(int number) {
        var input = bytes.newCodedInput();
        input.enableAliasing(true);
        try {
            var fields = UnknownFieldSet.parseFrom(input);
            input.checkLastTagWas(0);
            return fields.getField(number);
        } catch (IOException e) {
            throw new IllegalArgumentException("malformed protobuf message", e);
        }
    }
}
