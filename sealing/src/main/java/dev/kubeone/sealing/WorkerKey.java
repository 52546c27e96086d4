package dev.kubeone.sealing;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.crypto.tink.InsecureSecretKeyAccess;
import com.google.crypto.tink.KeysetHandle;
import com.google.crypto.tink.TinkJsonProtoKeysetFormat;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The key pair for which clients seal secrets, stored in a directory on the worker. {@code worker-key.json} is the
 * current key. Files named {@code worker-key.NAME.json} are previous keys, which are never used to seal new values. All
 * workers of a task queue need the same files.
 */
public final class WorkerKey {
    /** The encryption context for manifest secrets. */
    public static final String PURPOSE = "a secret of a manifest";

    private static final String MAC = "HmacSHA256";
    private static final String FILE = "worker-key.json";
    private static final String PUBLIC_FILE = "worker-key.pub.json";
    private static final String FORMER = "worker-key.*.json";

    private final RecipientKey current;
    private final List<Opener> openers;
    private final List<SecretKeySpec> macs;

    private WorkerKey(RecipientKey current, List<Opener> openers, List<SecretKeySpec> macs) {
        this.current = current;
        this.openers = List.copyOf(openers);
        this.macs = List.copyOf(macs);
    }

    /**
     * Loads the keys in {@code directory}, generating one if none exists.
     *
     * @throws SealingException if a key cannot be read or created
     */
    public static WorkerKey in(Path directory) {
        try {
            var file = directory.resolve(FILE);
            if (!Files.exists(file)) {
                make(directory, file);
            }
            var current = read(file);
            write(directory, directory.resolve(PUBLIC_FILE), current.publicKeyset());
            var openers = new ArrayList<Opener>();
            var macs = new ArrayList<SecretKeySpec>();
            openers.add(current.opener());
            macs.add(mac(file));
            try (var former = Files.newDirectoryStream(directory, FORMER)) {
                for (var path : former) {
                    if (!path.endsWith(PUBLIC_FILE)) {
                        openers.add(read(path).opener());
                        macs.add(mac(path));
                    }
                }
            }
            return new WorkerKey(current, openers, macs);
        } catch (IOException | GeneralSecurityException cause) {
            throw new SealingException("the worker key in " + directory + " cannot be read or created", cause);
        }
    }

    /** Returns the public keyset as JSON, for sealing values for this worker. */
    public String publicKeyset() {
        return current.publicKeyset();
    }

    /**
     * Decrypts a {@code sealed:…} reference.
     *
     * @throws SealingException if none of the keys can decrypt it
     */
    public String open(String sealed) {
        return ClusterSecrets.open(this::open, sealed);
    }

    /** Like {@link #open(String)}, for a value that was sealed with another context. */
    public byte[] open(String sealed, String context) {
        SealingException first = null;
        for (var opener : openers) {
            try {
                return opener.open(sealed, context);
            } catch (SealingException other) {
                first = first == null ? other : first;
            }
        }
        throw first;
    }

    /**
     * Returns the HMACs of a text, using the current key and then each previous key. Only workers with the same key
     * files can compute them.
     */
    public List<String> codes(String text) {
        return macs.stream()
                .map(key -> HexFormat.of().formatHex(code(key, "code\n" + text)))
                .toList();
    }

    /** Returns 32 secret bytes for a purpose, from the current key and then each previous key. No code reveals them. */
    public List<byte[]> derived(String purpose) {
        return macs.stream().map(key -> code(key, "derived\n" + purpose)).toList();
    }

    private static byte[] code(SecretKeySpec key, String text) {
        try {
            var mac = Mac.getInstance(MAC);
            mac.init(key);
            return mac.doFinal(text.getBytes(UTF_8));
        } catch (GeneralSecurityException cause) {
            throw new SealingException("could not compute the HMAC", cause);
        }
    }

    private static SecretKeySpec mac(Path file) throws IOException {
        return new SecretKeySpec(Files.readAllBytes(file), MAC);
    }

    // Uses a hard link so that two workers that start concurrently end up with the same key.
    private static void make(Path directory, Path file) throws IOException, GeneralSecurityException {
        Files.createDirectories(directory);
        Hpke.ready();
        var keyset = TinkJsonProtoKeysetFormat.serializeKeyset(
                KeysetHandle.generateNew(Hpke.parameters()), InsecureSecretKeyAccess.get());
        var beside = temporary(directory);
        try {
            Files.writeString(beside, keyset);
            Files.createLink(file, beside);
        } catch (FileAlreadyExistsException another) {
            // Another worker created the key first, so use that one.
        } finally {
            Files.deleteIfExists(beside);
        }
    }

    private static Path temporary(Path directory) throws IOException {
        var mine = PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
        return Files.createTempFile(directory, ".worker-key", "", mine);
    }

    private static void write(Path directory, Path file, String text) throws IOException {
        if (Files.exists(file) && Files.readString(file).equals(text)) {
            return;
        }
        var beside = temporary(directory);
        Files.writeString(beside, text);
        Files.move(beside, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    private static RecipientKey read(Path file) throws IOException, GeneralSecurityException {
        Hpke.ready();
        return new RecipientKey(
                TinkJsonProtoKeysetFormat.parseKeyset(Files.readString(file), InsecureSecretKeyAccess.get()));
    }
}
