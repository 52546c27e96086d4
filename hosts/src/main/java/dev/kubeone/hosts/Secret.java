package dev.kubeone.hosts;

/** A sensitive value that is accessible only through {@link #reveal()}. */
public final class Secret {
    private final String value;

    public Secret(String value) {
        this.value = value;
    }

    public String reveal() {
        return value;
    }

    @Override
    public String toString() {
        return "[secret]";
    }
}
