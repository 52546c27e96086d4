package dev.kubeone.steps.scripts;

import java.util.HashSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Shortens a script, because Bash parses every function that it is sent, and copies it with each process that it starts. */
final class UnusedCode {
    /** A function at the left margin, on one line or up to the next brace there. */
    private static final Pattern FUNCTION =
            Pattern.compile("(?m)^(\\w+)\\(\\) \\{(?: [^#\\n].*; }$|(?: #.*)?\\n(?s:.*?)^}$)");

    private UnusedCode() {}

    static String removed(String script) {
        var text = script.replaceAll("(?m)^ *(# .*)?\\n", "");
        var functions = FUNCTION.matcher(text).results().toList();
        var used = new HashSet<>(words(FUNCTION.matcher(text).replaceAll("")));
        for (var grown = true; grown; ) {
            grown = false;
            for (var function : functions) {
                grown |= used.contains(function.group(1)) && used.addAll(words(function.group()));
            }
        }
        return FUNCTION.matcher(text)
                .replaceAll(
                        function -> used.contains(function.group(1)) ? Matcher.quoteReplacement(function.group()) : "");
    }

    private static List<String> words(String text) {
        return List.of(text.split("\\W+"));
    }
}
