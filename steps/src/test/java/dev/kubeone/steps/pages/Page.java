package dev.kubeone.steps.pages;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The code changes that a documentation page describes. Each code block belongs to the file most recently named before
 * it. A {@code diff} block edits that file; any other block is its full content.
 *
 * @param added the contents of new files, by path in the checkout
 * @param changed the edits to existing files, by path in the checkout
 */
public record Page(Map<String, String> added, Map<String, List<Edit>> changed) {
    private static final Path DOCS = Path.of("../docs/contributing");
    private static final Pattern FILE_OR_BLOCK = Pattern.compile(
            "`((?:model|manifests|catalog|steps|workflows|client-cli)/[^`\\s]+[.][a-z]+)`|^```(bash|java|diff)\n(.*?)^```$",
            Pattern.MULTILINE | Pattern.DOTALL);

    public static Page whole(String name) throws IOException {
        return of(Files.readString(DOCS.resolve(name)));
    }

    /** Parses the section under a level-two heading, up to the next such heading. */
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
