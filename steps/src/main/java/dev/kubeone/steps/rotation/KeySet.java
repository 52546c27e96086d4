package dev.kubeone.steps.rotation;

import dev.kubeone.model.pki.Credential;
import java.util.Locale;

/** The files that a rotation installs on control planes, in the order of its phases. All are prepared at its start. */
public enum KeySet {
    OLD("the old %s only"),
    TRUSTED("both %ss, using the old one"),
    SWITCHED("both %ss, using the new one"),
    NEW("the new %s only");

    private final String text;

    KeySet(String text) {
        this.text = text;
    }

    /** The name of its directory on hosts. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    String text(Credential credential) {
        return text.formatted(credential.title());
    }
}
