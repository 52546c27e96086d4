package dev.kubeone.manifests.yaml;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The location of a scalar, list, mapping or alias in a text. */
final class TextSpan {
    /** A key with its value. */
    record Entry(TextSpan key, TextSpan value) {
        int end() {
            return Math.max(key.end, value.contentEnd());
        }
    }

    final int start;
    final boolean flow;
    final List<Entry> entries = new ArrayList<>();
    final List<TextSpan> items = new ArrayList<>();
    /** The offset after the last character. For a block, this is the end mark, which may be far past its content. */
    int end;
    /** The value of a scalar, or the name of an alias. */
    String text = "";
    /** The target of an alias, or null. */
    @Nullable
    TextSpan target;
    /** Whether a pending change has moved the content of this span. */
    boolean stale;

    TextSpan(int start, int end, boolean flow) {
        this.start = start;
        this.end = end;
        this.flow = flow;
    }

    TextSpan resolved() {
        return target == null ? this : target.resolved();
    }

    boolean isBlock() {
        return !flow && target == null && !(entries.isEmpty() && items.isEmpty());
    }

    /** Returns the end of the content, excluding trailing comments and blank lines. */
    int contentEnd() {
        if (!isBlock()) {
            return end;
        }
        return entries.isEmpty()
                ? items.get(items.size() - 1).contentEnd()
                : entries.get(entries.size() - 1).end();
    }

    @Nullable
    Entry own(String key) {
        return entries.stream()
                .filter(entry -> entry.key().text.equals(key))
                .findFirst()
                .orElse(null);
    }
}
