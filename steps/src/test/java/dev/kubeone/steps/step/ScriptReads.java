package dev.kubeone.steps.step;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The environment variables that a script reads but does not set, in its top-level code and the functions it calls.
 *
 * @param required variables read without a default; the script exits if one is unset
 * @param optional variables read with a default, including tests for whether they are set
 * @param families prefixes of names that are built at run time and read as {@code ${!name}}
 */
record ScriptReads(Set<String> required, Set<String> optional, Set<String> families) {
    private static final Pattern FUNCTION = Pattern.compile("([a-z_0-9]+)\\(\\) .*");
    private static final Pattern WORD = Pattern.compile("[\\w-]+");
    private static final Pattern COMMENT = Pattern.compile("^\\s*#.*$", Pattern.MULTILINE);
    private static final Pattern READ =
            Pattern.compile("\\$(?:([A-Z][A-Z0-9_]*+)|\\{#?([A-Z][A-Z0-9_]*+)(?![a-z])(:?[-+=?])?)");
    private static final Pattern SET = Pattern.compile(
            "(?<![A-Za-z0-9_$\\{-])([A-Z][A-Z0-9_]*)\\+?=(?!\"?\\$\\{?\\1\\b)|\\b(?:for|read -r|mapfile -t) ([A-Z][A-Z0-9_]*)");
    private static final Pattern FAMILY = Pattern.compile("\\b([A-Z][A-Z0-9_]*_)\\$");

    /** Variables provided by the shell or by awk. */
    private static final Set<String> GIVEN = Set.of(
            "BASH_CMDS",
            "BASH_REMATCH",
            "EUID",
            "HOME",
            "HOSTNAME",
            "IFS",
            "NF",
            "NR",
            "PATH",
            "PIPESTATUS",
            "PWD",
            "RANDOM",
            "SECONDS");

    /** Most steps have the same script for several OS families. */
    private static final Map<String, ScriptReads> KNOWN = new ConcurrentHashMap<>();

    static ScriptReads of(String script) {
        return KNOWN.computeIfAbsent(script, ScriptReads::read);
    }

    private static ScriptReads read(String script) {
        var text = COMMENT.matcher(script).replaceAll("");
        var code = reached(text);
        var set = matches(SET, code)
                .map(match -> match.group(1) == null ? match.group(2) : match.group(1))
                .collect(Collectors.toSet());
        var required = new TreeSet<String>();
        var optional = new TreeSet<String>();
        matches(READ, code).forEach(read -> {
            var name = read.group(1) == null ? read.group(2) : read.group(1);
            (read.group(3) == null ? required : optional).add(name);
        });
        required.removeIf(name -> set.contains(name) || GIVEN.contains(name));
        // A variable is optional if the script tests for it: [[ -n ${NAME:-} ]].
        required.removeAll(optional);
        var families = code.contains("${!")
                ? matches(FAMILY, code).map(match -> match.group(1)).collect(Collectors.toCollection(TreeSet::new))
                : new TreeSet<String>();
        return new ScriptReads(required, optional, families);
    }

    /** Returns the top-level code and the functions reachable from it. */
    private static String reached(String text) {
        var functions = new HashMap<String, String>();
        var code = new StringBuilder();
        var waiting = new ArrayDeque<>(List.of(split(text, functions)));
        while (!waiting.isEmpty()) {
            var part = waiting.pop();
            code.append(part).append('\n');
            matches(WORD, part)
                    .map(word -> functions.remove(word.group()))
                    .filter(Objects::nonNull)
                    .forEach(waiting::add);
        }
        return code.toString();
    }

    /** @return the code outside any function */
    private static String split(String text, Map<String, String> functions) {
        var rest = new StringBuilder();
        var name = "";
        for (var line : text.split("\n")) {
            var begins = FUNCTION.matcher(line);
            if (begins.matches()) {
                name = begins.group(1);
            }
            if (name.isEmpty()) {
                rest.append(line).append('\n');
            } else {
                functions.merge(name, line + "\n", String::concat);
            }
            // A function ends on its first line, or on a line that starts with the closing bracket.
            if (begins.matches() ? line.matches(".*(}|]]|\\))") : line.startsWith("}") || line.startsWith(")")) {
                name = "";
            }
        }
        return rest.toString();
    }

    private static Stream<MatchResult> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results();
    }
}
