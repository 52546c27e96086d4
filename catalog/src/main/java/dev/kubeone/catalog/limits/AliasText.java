package dev.kubeone.catalog.limits;

/** Counts the text that the aliases of one file repeat. A few kilobytes of them can stand for gigabytes. */
public final class AliasText {
    public static final String EXCEEDED = "YAML aliases add more than " + InputLimit.ALIAS_TEXT.text();

    private long left;

    /** @param file its own text is free */
    public AliasText(String file) {
        left = (long) file.length() + InputLimit.ALIAS_TEXT.most();
    }

    /** Counts one occurrence of a scalar, and returns whether the file is still within the limit. */
    public boolean allows(String scalar) {
        left -= scalar.length();
        return left >= 0;
    }
}
