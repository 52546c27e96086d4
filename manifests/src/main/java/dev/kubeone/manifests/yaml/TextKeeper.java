package dev.kubeone.manifests.yaml;

import dev.kubeone.manifests.yaml.TextSpanSearch.Found;
import java.util.List;

/**
 * Applies changes to YAML text and preserves everything that they do not affect.
 *
 * <p>Non-overlapping changes are batched, so that a thousand hosts do not cause a thousand rewrites. The caller
 * compares the result with the expected values, so unexpected formatting cannot cause incorrect output.
 */
final class TextKeeper {
    private static final int STEP = 2;

    private TracedText text;
    private TextEdits edits = new TextEdits();
    /** Whether the pending edits insert or remove lines. The two kinds can conflict at the same offset. */
    private boolean inserts;

    private boolean removes;
    private TextSpan root;
    private Lines lines;

    TextKeeper(TracedText text) {
        this.text = text;
        read();
    }

    /** Returns the text with all changes applied. */
    TracedText text() {
        write();
        return text;
    }

    /** @throws CannotKeepException if the formatting of the text prevents the change */
    void make(YamlChange change) {
        if (change instanceof YamlChange.Replace replace) {
            replace(replace);
        } else if (change instanceof YamlChange.Remove remove) {
            remove(remove.at());
        } else if (change instanceof YamlChange.Insert insert) {
            insert(insert);
        } else if (change instanceof YamlChange.Wrap wrap) {
            alone(() -> wrap(wrap));
        } else if (change instanceof YamlChange.WrapItems wrap) {
            alone(() -> wrapItems(wrap));
        } else if (change instanceof YamlChange.Move move) {
            alone(() -> move(move));
        } else if (change instanceof YamlChange.Append append) {
            alone(() -> append(append));
        }
    }

    private void alone(Runnable change) {
        write();
        change.run();
        write();
    }

    private void write() {
        if (!edits.isEmpty()) {
            text = edits.apply(text);
            edits = new TextEdits();
            inserts = false;
            removes = false;
            read();
        }
    }

    private void read() {
        root = TextSpanReader.read(text.text());
        lines = new Lines(text.text());
    }

    private TextSpanSearch search() {
        return new TextSpanSearch(root);
    }

    // An entry that is not found was already changed through another alias of the same value.
    private void replace(YamlChange.Replace change) {
        Found found = search().entry(change.at()).orElse(null);
        if (found == null) {
            return;
        }
        TextSpan key = found.entry().key();
        if (!key.text.equals(change.key())) {
            edits.replace(key.start, key.end, spelled(key, change.key()));
            key.text = change.key();
        }
        if (change.value() != null) {
            value(found.entry(), change.value());
        }
    }

    private void value(TextSpan.Entry entry, YamlValue value) {
        TextSpan old = entry.value();
        if (old.isBlock()) {
            throw new CannotKeepException();
        }
        String blank = old.start == old.end ? " " : "";
        edits.replace(old.start, old.end, blank + YamlWriting.inline(value));
    }

    /** Quotes the new key in the same style as the key that it replaces. */
    private String spelled(TextSpan key, String word) {
        char first = text.text().charAt(key.start);
        boolean quoted = first == '"' || first == '\'';
        if (!quoted && !text.text().startsWith(key.text, key.start)) {
            throw new CannotKeepException();
        }
        return quoted ? first + word + first : word;
    }

    private void remove(YamlPlace at) {
        Found found = search().entry(at).orElse(null);
        if (found == null) {
            return;
        }
        if (found.map().stale || inserts) {
            write();
            remove(at);
            return;
        }
        found.map().stale = true;
        removes = true;
        new EntryRemoval(lines, edits).remove(found, () -> header(at.parent()));
    }

    /** Returns the offset at which to write {@code {}} for a mapping that becomes empty. */
    private int header(YamlPlace at) {
        Found owner = at.steps().isEmpty() || !(at.last() instanceof String)
                ? null
                : search().entry(at).orElse(null);
        if (owner == null || owner.entry().value().target != null) {
            throw new CannotKeepException();
        }
        TextSpan value = owner.entry().value();
        boolean named = value.start < value.entries.get(0).key().start;
        return named ? endOfNames(value.start) : lines.afterColon(owner.entry().key().end);
    }

    // Skips an anchor and a tag.
    private int endOfNames(int start) {
        int at = start;
        while (at < text.text().length() && "&!".indexOf(text.text().charAt(at)) >= 0) {
            while (at < text.text().length()
                    && !Character.isWhitespace(text.text().charAt(at))) {
                at++;
            }
            int next = at;
            while (next < text.text().length() && text.text().charAt(next) == ' ') {
                next++;
            }
            if (next == text.text().length() || "&!".indexOf(text.text().charAt(next)) < 0) {
                return at;
            }
            at = next;
        }
        return at;
    }

    private void insert(YamlChange.Insert change) {
        TextSpan map =
                search().value(change.at().parent()).map(TextSpan::resolved).orElseThrow(CannotKeepException::new);
        if (map.own(change.at().key()) != null) {
            return;
        }
        if (map.stale || removes) {
            write();
            insert(change);
            return;
        }
        map.stale = true;
        inserts = true;
        if (!map.isBlock()) {
            insert(map, change.at().key() + ": " + YamlWriting.inline(change.value()), change.origin());
            return;
        }
        TextSpan first = map.entries.get(0).key();
        String line = lines.newLine(lines.column(first.start));
        String entry = YamlWriting.document(YamlMap.of(change.at().key(), change.value()))
                .strip()
                .replace("\n", line);
        if (change.first()) {
            edits.insert(first.start, entry + line);
        } else {
            insert(map, entry, change.origin());
        }
    }

    /** Inserts the start of an entry after the last entry of a mapping and returns its position. */
    private int insert(TextSpan map, String entry, int origin) {
        if (map.isBlock()) {
            int column = lines.column(map.entries.get(0).key().start);
            int at = lines.end(map.contentEnd());
            edits.insert(at, lines.newLine(column));
            edits.insert(at, entry, origin);
            return at;
        }
        boolean empty = map.entries.isEmpty();
        int at = empty ? map.end - 1 : map.entries.get(map.entries.size() - 1).end();
        edits.insert(at, empty ? "" : ", ");
        edits.insert(at, entry, origin);
        return at;
    }

    private void wrap(YamlChange.Wrap change) {
        Found found = search().entry(change.at()).orElseThrow(CannotKeepException::new);
        TextSpan key = found.entry().key();
        int end = found.entry().end();
        String inner = spelled(key, change.inner());
        if (found.map().flow) {
            edits.replace(key.start, key.end, spelled(key, change.outer()) + ": {" + inner);
            edits.insert(end, "}");
        } else {
            int column = lines.column(key.start);
            edits.replace(key.start, key.end, change.outer() + ":" + lines.newLine(column + STEP) + inner);
            indent(key.end, end);
        }
    }

    private void wrapItems(YamlChange.WrapItems change) {
        TextSpan list = search().value(change.list()).map(TextSpan::resolved).orElseThrow(CannotKeepException::new);
        for (TextSpan item : list.items) {
            boolean named = !item.isBlock()
                    || item.entries.isEmpty()
                    || item.start < item.entries.get(0).key().start;
            if (list.flow) {
                edits.insert(item.start, "{" + change.key() + ": ");
                edits.insert(item.end, "}");
            } else {
                String between = named ? " " : lines.newLine(lines.column(item.start) + STEP);
                edits.insert(item.start, change.key() + ":" + between);
                indent(item.start, item.contentEnd());
            }
        }
    }

    /** Indents every line that starts after {@code from}. */
    private void indent(int from, int to) {
        for (int line = lines.next(from); line < to; line = lines.next(line)) {
            if (!lines.blank(line, lines.end(line))) {
                edits.insert(line, " ".repeat(STEP));
            }
        }
    }

    private void move(YamlChange.Move change) {
        Found found = search().entry(change.from()).orElseThrow(CannotKeepException::new);
        TextSpan map =
                search().value(change.to().parent()).map(TextSpan::resolved).orElseThrow(CannotKeepException::new);
        int from = lines.afterColon(found.entry().key().end);
        int to = Math.max(from, found.entry().end());
        boolean oneLine = text.text().indexOf('\n', from) < 0 || text.text().indexOf('\n', from) >= to;
        if (!oneLine && (!map.isBlock() || found.map().flow)) {
            throw new CannotKeepException();
        }
        int by = map.isBlock() && !found.map().flow
                ? lines.column(map.entries.get(0).key().start)
                        - lines.column(found.entry().key().start)
                : 0;
        int at = insert(map, change.to().key() + ":", text.origin(found.entry().key().start));
        lines.moved(from, to, by).forEach(piece -> edits.insert(at, piece.text(), text.origin(piece.from())));
        write();
        remove(change.from());
    }

    private void append(YamlChange.Append change) {
        Found found = search().entry(change.from()).orElseThrow(CannotKeepException::new);
        TextSpan source = found.entry().value();
        TextSpan target = search().value(change.to()).map(TextSpan::resolved).orElseThrow(CannotKeepException::new);
        List<TextSpan> last = target.items;
        if (!source.isBlock() || !target.isBlock() || last.isEmpty()) {
            throw new CannotKeepException();
        }
        int by = lines.column(target.start) - lines.column(source.start);
        int at = lines.end(target.contentEnd());
        edits.insert(at, lines.newLine(lines.column(target.start)));
        lines.moved(source.start, source.contentEnd(), by)
                .forEach(piece -> edits.insert(at, piece.text(), text.origin(piece.from())));
        write();
        remove(change.from());
    }
}
