package dev.kubeone.steps.pages;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;

/** A replacement of lines in a file. Matching ignores indentation. */
public record Edit(List<String> before, List<String> after) {

    /** Parses a diff whose hunks are separated by {@code @@}. */
    static List<Edit> all(String diff) {
        return Arrays.stream(diff.split("@@\n"))
                .map(part -> new Edit(lines(part, '-'), lines(part, '+')))
                .toList();
    }

    private static List<String> lines(String part, char of) {
        return part.lines()
                .filter(line -> line.charAt(0) == ' ' || line.charAt(0) == of)
                .map(line -> line.substring(1))
                .toList();
    }

    /** @throws IllegalStateException if the lines to replace do not occur exactly once */
    String in(String text) {
        var lines = text.lines().collect(Collectors.toList());
        var stripped = lines.stream().map(String::strip).toList();
        var wanted = before.stream().map(String::strip).toList();
        var place = Collections.indexOfSubList(stripped, wanted);
        if (place < 0 || place != Collections.lastIndexOfSubList(stripped, wanted)) {
            throw new IllegalStateException("these lines are not there once:\n" + String.join("\n", before));
        }
        lines.subList(place, place + before.size()).clear();
        lines.addAll(place, after);
        return String.join("\n", lines) + "\n";
    }
}
