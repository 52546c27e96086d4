package dev.kubeone.model.beside;

import dev.kubeone.model.digest.Sha256;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** Compresses text with gzip and encodes it as base64 for embedding in JSON. */
public final class PackedText {
    /** Limits the decompressed size, as protection against decompression bombs. */
    private static final int LARGEST = 4_000_000;

    private PackedText() {}

    public static String pack(String text) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(bytes)) {
            gzip.write(text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException cause) {
            throw new UncheckedIOException("in-memory compression failed", cause);
        }
        return Base64.getEncoder().encodeToString(bytes.toByteArray());
    }

    /**
     * @param digest the expected SHA-256 digest of the text
     * @throws IllegalStateException if the content is invalid or does not match the digest
     */
    public static String unpack(String packed, String digest) {
        byte[] bytes = Base64.getDecoder().decode(packed);
        try (GZIPInputStream gzip = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
            byte[] plain = gzip.readNBytes(LARGEST + 1);
            if (plain.length > LARGEST) {
                throw new IllegalStateException("the content " + digest + " exceeds " + LARGEST + " bytes");
            }
            String text = new String(plain, StandardCharsets.UTF_8);
            if (!Sha256.hex(text).equals(digest)) {
                throw new IllegalStateException("the content " + digest + " is corrupt");
            }
            return text;
        } catch (IOException cause) {
            throw new IllegalStateException("the content " + digest + " is corrupt", cause);
        }
    }
}
