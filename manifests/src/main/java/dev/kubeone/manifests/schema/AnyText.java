package dev.kubeone.manifests.schema;

/** Accepts any string. */
public record AnyText() implements Check<String> {
    @Override
    public String label() {
        return "text";
    }

    @Override
    public String expects() {
        return "a string";
    }

    @Override
    public String hint() {
        return "";
    }

    @Override
    public boolean holds(String value) {
        return true;
    }
}
