package dev.kubeone.manifests.gotemplate;

import java.util.Optional;

/** A part of a template, with its offsets. */
record Token(Kind kind, String text, int start, int end) {
    enum Kind {
        TEXT,
        OPEN,
        CLOSE,
        STRING,
        NUMBER,
        FIELD,
        VARIABLE,
        WORD,
        SYMBOL,
        END
    }

    boolean is(String symbolOrWord) {
        return (kind == Kind.SYMBOL || kind == Kind.WORD) && text.equals(symbolOrWord);
    }

    /** The content of a string literal, or empty if it has an escape sequence that is not interpreted here. */
    Optional<String> unquoted() {
        var content = text.substring(1, text.length() - 1);
        if (text.startsWith("`")) {
            return Optional.of(content.replace("\r", ""));
        }
        return content.replaceAll("\\\\[nt\"\\\\]", "").contains("\\")
                ? Optional.empty()
                : Optional.of(content.translateEscapes());
    }
}
