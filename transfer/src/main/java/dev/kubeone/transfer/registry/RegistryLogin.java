package dev.kubeone.transfer.registry;

import java.io.IOException;
import java.util.Optional;

/** Provides the credentials for a registry when it first asks for them. */
public interface RegistryLogin {
    /** Returns empty for anonymous access. */
    Optional<Credentials> find() throws IOException;

    /**
     * @param authorization the value of the header, or ""
     * @param refreshToken an identity token that the token service accepts instead, or ""
     */
    record Credentials(String authorization, String refreshToken) {
        @Override
        public String toString() {
            return "credentials";
        }
    }
}
