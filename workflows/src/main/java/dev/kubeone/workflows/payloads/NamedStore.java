package dev.kubeone.workflows.payloads;

import dev.kubeone.transfer.stores.S3Store;
import dev.kubeone.transfer.stores.StoreLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;

/** Configures the payload store of clients and workers from the environment. */
public final class NamedStore {
    private static final String VARIABLE = "KUBEONE_PAYLOADS";
    private static final String KEY = VARIABLE + "_KEY";
    private static final int KEY_BYTES = 32;

    private NamedStore() {}

    /**
     * KUBEONE_PAYLOADS specifies a shared directory or a bucket; see {@link StoreLocation}. KUBEONE_PAYLOADS_KEY
     * specifies the file with the encryption key for a bucket. Without a store, large payloads cannot be sent.
     *
     * @throws IllegalArgumentException if a variable has an invalid value
     */
    public static LargePayloads of(Map<String, String> environment) {
        return StoreLocation.named(VARIABLE, environment)
                .map(place -> LargePayloads.in(store(place, environment)))
                .orElseGet(LargePayloads::nowhere);
    }

    private static PayloadStore store(StoreLocation place, Map<String, String> environment) {
        return place.folder()
                .<PayloadStore>map(StoredPayloads::in)
                .orElseGet(() -> new EncryptedPayloads(
                        new StoredPayloads(new S3Store(place.s3().orElseThrow(), VARIABLE)),
                        key(environment.getOrDefault(KEY, ""))));
    }

    private static SecretKey key(String file) {
        if (file.isEmpty()) {
            throw new IllegalArgumentException(
                    KEY + " is not set. It must point to a file with the encryption key that clients and workers"
                            + " share. To generate a key, run: openssl rand -base64 32");
        }
        try {
            var bytes =
                    Base64.getDecoder().decode(Files.readString(Path.of(file)).strip());
            if (bytes.length == KEY_BYTES) {
                return new SecretKeySpec(bytes, "AES");
            }
        } catch (IOException e) {
            throw new IllegalArgumentException(KEY + ": " + file + " cannot be read", e);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(notAKey(file), e);
        }
        throw new IllegalArgumentException(notAKey(file));
    }

    private static String notAKey(String file) {
        return KEY + ": " + file
                + " must contain 32 base64-encoded bytes. To generate a key, run: openssl rand -base64 32";
    }
}
