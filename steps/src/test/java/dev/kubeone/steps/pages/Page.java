package dev.kubeone.steps.pages;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * What a page tells a reader to write. A block of code belongs to the file that was named last before it: the whole file, or
 * where the block is a {@code diff} lines of it.
 *
 * @param added the texts of new files, by their paths in the checkout
 * @param changed what becomes of files that are there
 */
public record Page(Map<String, String> added, Map<String, List<Edit>> changed) {
    private static final Path DOCS = Path.of("../docs");
    private static final Pattern FILE_OR_BLOCK = Pattern.compile(
            "`((?:model|catalog|steps|workflows|client-cli)/[^`\\s]+[.][a-z]+)`|^```(bash|java|diff)\n(.*?)^```$",
            Pattern.MULTILINE | Pattern.DOTALL);

    public static Page whole(String name) throws IOException {
        return of(Files.readString(DOCS.resolve(name)));
    }

    /** What stands below one heading, to the next of its kind. */
    static Page part(String name, String heading) throws IOException {
        var text = Files.readString(DOCS.resolve(name));
        var from = text.indexOf("\n## " + heading + "\n");
        if (from < 0) {
            throw new IllegalStateException(name + " has no heading " + heading);
        }
        return of(text.substring(from, text.indexOf("\n## ", from + 1)));
    }

    private static Page of(String text) {
        var page = new Page(new TreeMap<>(), new TreeMap<>());
        var file = "";
        var found = FILE_OR_BLOCK.matcher(text);
        while (found.find()) {
            if (found.group(1) != null) {
                file = found.group(1);
            } else if (found.group(2).equals("diff")) {
                page.changed.put(file, Edit.all(found.group(3)));
            } else {
                page.added.put(file, found.group(3));
            }
        }
        return page;
    }
}
