package dev.kubeone.manifests.yaml;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** A batch of text edits that are applied together. */
final class TextEdits {
    /** @param origin the offset of the new text in the original, or negative to use the position of the edit */
    private record Edit(int start, int end, String text, int origin) {}

    private final List<Edit> edits = new ArrayList<>();

    void replace(int start, int end, String text) {
        edits.add(new Edit(start, end, text, -1));
    }

    void insert(int at, String text) {
        replace(at, at, text);
    }

    /** @param origin offset in the original */
    void insert(int at, String text, int origin) {
        edits.add(new Edit(at, at, text, origin));
    }

    boolean isEmpty() {
        return edits.isEmpty();
    }

    /** @throws CannotKeepException if edits overlap */
    TracedText apply(TracedText text) {
        // The sort is stable, so insertions at the same offset keep their order.
        edits.sort(Comparator.comparingInt(Edit::start).thenComparing(edit -> edit.end() > edit.start()));
        TracedText.Builder result = new TracedText.Builder(text);
        int at = 0;
        for (Edit edit : edits) {
            if (edit.start() < at) {
                throw new CannotKeepException();
            }
            result.keep(at, edit.start());
            result.write(edit.text(), edit.origin() < 0 ? text.origin(edit.start()) : edit.origin());
            at = edit.end();
        }
        result.keep(at, text.text().length());
        return result.build();
    }
}
