package dev.kubeone.activities.bundle;

import dev.kubeone.transfer.http.Http;
import io.airlift.compress.zstd.ZstdInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.zip.GZIPInputStream;
import org.bouncycastle.openpgp.PGPException;
import org.bouncycastle.openpgp.PGPPublicKey;
import org.bouncycastle.openpgp.PGPSignature;
import org.bouncycastle.openpgp.PGPSignatureList;
import org.bouncycastle.openpgp.PGPUtil;
import org.bouncycastle.openpgp.bc.BcPGPObjectFactory;
import org.bouncycastle.openpgp.bc.BcPGPPublicKeyRingCollection;
import org.bouncycastle.openpgp.operator.bc.BcPGPContentVerifierBuilderProvider;

/**
 * Downloads from a package repository whose index is signed with OpenPGP. Like a host that uses the repository, it trusts the key that
 * the repository serves.
 */
final class SignedRepository {
    private static final int READ_MILLIS = 60_000;
    private static final int LARGEST_INDEX = 100_000_000;

    private final Http http;
    private final String base;
    private final String key;

    /** @param key the URL of the signing key */
    SignedRepository(Http http, String base, String key) {
        this.http = http;
        this.base = base;
        this.key = key;
    }

    /** A file whose detached signature is valid, and the fingerprint of the key. */
    record Signed(String text, String signer) {}

    Signed signed(String path, String signaturePath) throws IOException {
        var content = read(base + "/" + path);
        try {
            var keys = new BcPGPPublicKeyRingCollection(decoded(key));
            var objects = new BcPGPObjectFactory(decoded(base + "/" + signaturePath));
            if (objects.nextObject() instanceof PGPSignatureList signatures) {
                for (var signature : signatures) {
                    var signer = keys.getPublicKey(signature.getKeyID());
                    if (signer != null && isValid(signature, signer, content)) {
                        return new Signed(
                                new String(content, StandardCharsets.UTF_8),
                                HexFormat.of().withUpperCase().formatHex(signer.getFingerprint()));
                    }
                }
            }
        } catch (PGPException e) {
            throw new IOException(
                    "could not check the signature of " + path + " with " + key + ": " + e.getMessage(), e);
        }
        throw new IOException(path + " has no valid signature of the key " + key);
    }

    private static boolean isValid(PGPSignature signature, PGPPublicKey signer, byte[] content) throws PGPException {
        signature.init(new BcPGPContentVerifierBuilderProvider(), signer);
        signature.update(content);
        return signature.verify();
    }

    private InputStream decoded(String url) throws IOException {
        return PGPUtil.getDecoderStream(new ByteArrayInputStream(read(url)));
    }

    /** Returns the decompressed content of an index that a signed file lists with this digest. */
    InputStream index(String path, String algorithm, String hex) throws IOException {
        var content = read(base + "/" + path);
        if (!hex(algorithm, new ByteArrayInputStream(content)).equals(hex)) {
            throw new IOException(path + " does not match the digest in the signed index");
        }
        var in = new ByteArrayInputStream(content);
        return path.endsWith(".gz") ? new GZIPInputStream(in) : path.endsWith(".zst") ? new ZstdInputStream(in) : in;
    }

    /** @param algorithm as repositories spell it */
    static String hex(String algorithm, InputStream in) throws IOException {
        if (!algorithm.matches("sha(256|512)")) {
            throw new IOException("the repository uses " + algorithm + " instead of SHA-256 or SHA-512");
        }
        try (var digested = new DigestInputStream(in, MessageDigest.getInstance("SHA-" + algorithm.substring(3)))) {
            digested.transferTo(OutputStream.nullOutputStream());
            return HexFormat.of().formatHex(digested.getMessageDigest().digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(algorithm + " is unavailable", e);
        }
    }

    InputStream open(String path) throws IOException {
        return download(base + "/" + path.replaceFirst("^\\./", ""));
    }

    private byte[] read(String url) throws IOException {
        try (var in = download(url)) {
            return in.readNBytes(LARGEST_INDEX);
        }
    }

    private InputStream download(String url) throws IOException {
        var connection = http.connection(URI.create(url));
        connection.setReadTimeout(READ_MILLIS);
        if (connection.getResponseCode() != HttpURLConnection.HTTP_OK) {
            throw new IOException(url + " returned HTTP " + connection.getResponseCode());
        }
        return connection.getInputStream();
    }
}
