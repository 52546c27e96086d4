package dev.kubeone.client.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.ParameterException;

/** Finds client invocations in shell text and parses them without executing them. */
final class ShellLines {
    private static final Pattern TOKEN = Pattern.compile(
            "#.*|\\d?>>?&?\\s*[^\\s;|&)]+|<\\s*[^\\s;|&()]+|[;|&()`]|(?:'[^']*'|\"[^\"]*\"|[^\\s;|&()<>`])+");
    private static final Pattern PREFIX = Pattern.compile("[$→]|sudo|time|exec|if|then|do|!|\\w+=.*|.*:");
    private static final Map<String, String> TYPED_PLACEHOLDERS =
            Map.of("N", "1", "REPLICAS", "1", "FORMAT", "json", "SHELL", "bash", "PART", "base");

    private ShellLines() {}

    /** Returns the arguments of each invocation, without comments and redirections. */
    static List<List<String>> invocations(String script) {
        var found = new ArrayList<List<String>>();
        script.replace("\\\n", " ").lines().forEach(line -> {
            var words = new ArrayList<String>();
            var tokens = TOKEN.matcher(line);
            while (tokens.find()) {
                var token = tokens.group();
                if (token.matches("[;|&()`]")) {
                    arguments(words).ifPresent(found::add);
                    words.clear();
                } else if (!token.matches("(#|\\d?>|<).*")) {
                    words.add(token.replaceAll("['\"]", ""));
                }
            }
            arguments(words).ifPresent(found::add);
        });
        return found;
    }

    private static Optional<List<String>> arguments(List<String> words) {
        var command = words.stream().dropWhile(PREFIX.asMatchPredicate()).toList();
        if (command.isEmpty() || !command.get(0).matches("(.*/)?" + RootCommand.NAME)) {
            return Optional.empty();
        }
        return Optional.of(command.stream()
                .skip(1)
                .takeWhile(word -> !word.matches("…|\\.\\.\\.|COMMAND"))
                .map(word -> TYPED_PLACEHOLDERS.getOrDefault(word, word))
                .toList());
    }

    /** @param complete whether required options and parameters must be present */
    static Optional<String> parseError(List<String> arguments, boolean complete, CommandLine program) {
        try {
            program.parseArgs(arguments.toArray(String[]::new));
            return Optional.empty();
        } catch (ParameterException e) {
            if (e instanceof MissingParameterException && !complete) {
                // picocli reports missing arguments first, which would hide an unknown option.
                var unknown = e.getCommandLine().getUnmatchedArguments();
                return unknown.isEmpty() ? Optional.empty() : Optional.of("Unknown arguments: " + unknown);
            }
            return Optional.of(e.getMessage());
        }
    }
}
