package dev.kubeone.model.pki;

import java.util.Arrays;
import java.util.Optional;

/** A credential that can be rotated. */
public enum Credential {
    /** The cluster, etcd and front proxy CAs. */
    CA("ca", "CA"),
    SERVICE_ACCOUNT_KEY("service-account-key", "service account key"),
    ENCRYPTION_KEY("encryption-key", "encryption key");

    private final String word;
    private final String title;

    Credential(String word, String title) {
        this.word = word;
        this.title = title;
    }

    /** The name on the command line and on hosts. */
    public String word() {
        return word;
    }

    public String title() {
        return title;
    }

    public static Optional<Credential> of(String word) {
        return Arrays.stream(values()).filter(each -> each.word.equals(word)).findFirst();
    }
}
