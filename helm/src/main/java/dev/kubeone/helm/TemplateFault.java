package dev.kubeone.helm;

import dev.kubeone.catalog.templates.BadTemplateException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Parses Helm template errors. The innermost location in the message is in the user's file. */
final class TemplateFault {
    /**
     * "chart/templates/NOTES.txt:3:15: …" is in the wrapper chart. "gotpl:7:15: …" and "at (gotpl:7:15): …" are in the
     * user's file.
     */
    private static final Pattern PLACE =
            Pattern.compile("(?:chart/templates/(NOTES)\\.txt|gotpl):(\\d+)(?::\\d+)?\\)?: ");

    private static final Pattern EXECUTING = Pattern.compile("^executing \"[^\"]*\" at (<.*?>): ");

    private TemplateFault() {}

    /** @param files the file contents by path, in the order of their lines in the wrapper */
    static BadTemplateException of(String message, Map<String, String> files) {
        var text = message.strip();
        var places = PLACE.matcher(text).results().toList();
        var ours = places.stream().filter(place -> place.group(1) != null).findFirst();
        if (ours.isEmpty()) {
            return new BadTemplateException("", firstLine(text));
        }
        var file = List.copyOf(files.entrySet()).get(Integer.parseInt(ours.get().group(2)) - 1);
        var innermost = places.get(places.size() - 1);
        var why = EXECUTING.matcher(firstLine(text.substring(innermost.end()))).replaceFirst("$1: ");
        var line = innermost.group(1) == null ? innermost.group(2) : lineOf(why, file.getValue());
        return new BadTemplateException(file.getKey(), line.isEmpty() ? why : "line " + line + ": " + why);
    }

    /** Helm reports only the message for {@code fail} and {@code required}, so search the file for it. */
    private static String lineOf(String why, String text) {
        if (why.matches("line \\d+: .*")) {
            return "";
        }
        var lines = text.lines().toList();
        return IntStream.range(0, lines.size())
                .filter(n -> lines.get(n).contains(why))
                .mapToObj(n -> String.valueOf(n + 1))
                .findFirst()
                .orElse("");
    }

    private static String firstLine(String text) {
        return text.lines().findFirst().orElse("rendering failed");
    }
}
