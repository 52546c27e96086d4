package dev.kubeone.sealing.age;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.crypto.tink.subtle.Random;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The start of a file, which has the file's key encrypted for each recipient. */
public final class AgeHeader {

    private static final String VERSION = "age-encryption.org/v1";
    private static final String END = "---";
    private static final int FILE_KEY = 16;
    private static final int LARGEST = 64 * 1024;
    private static final String BASE64 = "([A-Za-z0-9+/]{43})";
    private static final Pattern STANZA = Pattern.compile("(?m)^-> X25519 " + BASE64 + "\n" + BASE64 + "$");
    private static final Pattern MAC = Pattern.compile(END + " " + BASE64 + "\n");

    /** All lines before the one with the MAC. */
    private final String text;

    private final byte[] mac;

    private AgeHeader(String text, byte[] mac) {
        this.text = text;
        this.mac = mac;
    }

    public static byte[] newFileKey() {
        return Random.randBytes(FILE_KEY);
    }

    /** @throws IllegalArgumentException if a recipient is invalid */
    static AgeHeader of(byte[] fileKey, List<String> recipients) {
        return signed(VERSION + "\n", fileKey, recipients);
    }

    /** Reads exactly the header, so that the stream is left at the payload. */
    public static AgeHeader read(InputStream file) throws IOException {
        var version = VERSION + "\n";
        var start = new String(file.readNBytes(version.length()), US_ASCII);
        if (!start.equals(version)) {
            throw AgeException.damaged(
                    version.startsWith(start) ? "is truncated in its header" : "is not encrypted with age");
        }
        var text = new StringBuilder(version);
        var line = new StringBuilder();
        while (text.length() + line.length() < LARGEST) {
            var next = file.read();
            if (next < 0) {
                throw AgeException.damaged("is truncated in its header");
            }
            line.append((char) next);
            if (next == '\n') {
                var end = MAC.matcher(line);
                if (end.matches()) {
                    return new AgeHeader(text.toString(), Base64.getDecoder().decode(end.group(1)));
                }
                if (!line.toString().matches("[ -~]*\n")) {
                    break;
                }
                text.append(line);
                line.setLength(0);
            }
        }
        throw corrupt();
    }

    /** Returns the file's key, which decrypts this file and no other. */
    public byte[] fileKey(List<AgeKey> keys) throws AgeException {
        for (var stanza = STANZA.matcher(text); stanza.find(); ) {
            var share = Base64.getDecoder().decode(stanza.group(1));
            var body = Base64.getDecoder().decode(stanza.group(2));
            for (var key : keys) {
                var found = unwrap(key, share, body);
                if (found.isPresent()) {
                    requireAuthentic(found.get());
                    return found.get();
                }
            }
        }
        throw AgeException.noKey();
    }

    /** Returns a header for the same payload with one more recipient. */
    public AgeHeader with(String recipient, byte[] fileKey) throws AgeException {
        requireAuthentic(fileKey);
        return signed(text, fileKey, List.of(recipient));
    }

    public void write(OutputStream file) throws IOException {
        file.write((text + END + " " + base64(mac) + "\n").getBytes(US_ASCII));
    }

    private void requireAuthentic(byte[] fileKey) throws AgeException {
        if (!MessageDigest.isEqual(mac, mac(text, fileKey))) {
            throw corrupt();
        }
    }

    private static AgeHeader signed(String start, byte[] fileKey, List<String> recipients) {
        var text = new StringBuilder(start);
        recipients.forEach(recipient -> text.append(stanza(fileKey, recipient)));
        return new AgeHeader(text.toString(), mac(text.toString(), fileKey));
    }

    private static String stanza(byte[] fileKey, String recipient) {
        var ephemeral = AgeKey.generate();
        var share = ephemeral.publicKey();
        var key = AgeKey.publicKey(recipient)
                .flatMap(other -> ephemeral.agree(other).map(shared -> wrappingKey(shared, share, other)))
                .orElseThrow(() -> new IllegalArgumentException("a recipient is not an age public key"));
        var body = Primitives.encrypt(key, new byte[Primitives.NONCE], fileKey, fileKey.length);
        return "-> X25519 " + base64(share) + "\n" + base64(body) + "\n";
    }

    private static Optional<byte[]> unwrap(AgeKey key, byte[] share, byte[] body) {
        return key.agree(share)
                .map(shared -> wrappingKey(shared, share, key.publicKey()))
                .flatMap(wrapping -> Primitives.decrypt(wrapping, new byte[Primitives.NONCE], body, body.length));
    }

    private static byte[] wrappingKey(byte[] shared, byte[] share, byte[] recipient) {
        var salt = Arrays.copyOf(share, share.length + recipient.length);
        System.arraycopy(recipient, 0, salt, share.length, recipient.length);
        return Primitives.derive(shared, salt, VERSION + "/X25519");
    }

    private static byte[] mac(String text, byte[] fileKey) {
        return Primitives.mac(Primitives.derive(fileKey, new byte[0], "header"), text + END);
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().withoutPadding().encodeToString(bytes);
    }

    private static AgeException corrupt() {
        return AgeException.damaged("has a corrupt header");
    }
}
