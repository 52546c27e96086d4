package dev.kubeone.steps.restore;

import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/** Searches a stream for an ASCII text. */
final class TextSearch extends OutputStream {

    private final String wanted;
    private String tail = "";
    private boolean found;

    TextSearch(String wanted) {
        this.wanted = wanted;
    }

    boolean found() {
        return found;
    }

    @Override
    public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        if (!found) {
            var text = tail + new String(bytes, offset, length, StandardCharsets.ISO_8859_1);
            found = text.contains(wanted);
            tail = text.substring(Math.max(0, text.length() - wanted.length()));
        }
    }
}
