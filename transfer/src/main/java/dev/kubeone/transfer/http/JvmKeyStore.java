package dev.kubeone.transfer.http;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;

/** The client certificate of {@code -Djavax.net.ssl.keyStore}, which the JVM applies only to its default TLS context. */
final class JvmKeyStore {
    private static final String PROPERTY = "javax.net.ssl.keyStore";

    private JvmKeyStore() {}

    static KeyManager[] managers() throws IOException, GeneralSecurityException {
        var file = Path.of(System.getProperty(PROPERTY, ""));
        if (!Files.isRegularFile(file)) {
            return new KeyManager[0];
        }
        var password = System.getProperty(PROPERTY + "Password", "").toCharArray();
        var factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(KeyStore.getInstance(file.toFile(), password), password);
        return factory.getKeyManagers();
    }
}
