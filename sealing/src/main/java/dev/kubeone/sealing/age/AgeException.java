package dev.kubeone.sealing.age;

import java.io.IOException;

/** A file cannot be decrypted. The message is a clause about the file, such as "is not encrypted with age". */
public final class AgeException extends IOException {

    private static final long serialVersionUID = 1L;

    private final boolean wrongKey;

    private AgeException(String message, boolean wrongKey) {
        super(message);
        this.wrongKey = wrongKey;
    }

    static AgeException damaged(String message) {
        return new AgeException(message, false);
    }

    static AgeException noKey() {
        return new AgeException("is encrypted for a different key", true);
    }

    /** Whether none of the keys is a recipient of the file. */
    public boolean wrongKey() {
        return wrongKey;
    }
}
