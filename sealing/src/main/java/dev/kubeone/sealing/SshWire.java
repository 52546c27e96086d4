package dev.kubeone.sealing;

import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** Encodes and decodes strings and integers in the SSH wire format (RFC 4251, section 5). */
final class SshWire {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    SshWire raw(byte[] some) {
        bytes.writeBytes(some);
        return this;
    }

    SshWire number(int value) {
        return raw(ByteBuffer.allocate(Integer.BYTES).putInt(value).array());
    }

    SshWire string(byte[] some) {
        return number(some.length).raw(some);
    }

    SshWire string(String ascii) {
        return string(ascii.getBytes(StandardCharsets.US_ASCII));
    }

    byte[] bytes() {
        return bytes.toByteArray();
    }

    /** @throws BufferUnderflowException if the string is truncated */
    static byte[] readString(ByteBuffer buffer) {
        var length = buffer.getInt();
        if (length < 0 || length > buffer.remaining()) {
            throw new BufferUnderflowException();
        }
        var some = new byte[length];
        buffer.get(some);
        return some;
    }

    static String readText(ByteBuffer buffer) {
        return new String(readString(buffer), StandardCharsets.US_ASCII);
    }
}
