package dev.kubeone.client.command;

import dev.kubeone.client.compat.Dialect;
import dev.kubeone.client.compat.KubeOneDefaults;
import dev.kubeone.workflows.contract.StartCommand;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** Rebuilds a parsed command line in the form in which it can be suggested again. */
record ParsedCommand(ParseResult parsed, Path directory) {
    private static final List<String> MANIFEST = List.of("--manifest", "--tfjson", "--credentials");

    private static final String APPROVE = "--auto-approve";

    /** A suggested command shows its plan and prompts for approval. */
    private static final Set<String> OMITTED = Set.of(APPROVE, "--detach", "--output");

    private static final Set<String> PATHS = Set.of("FILE", "SOURCE", "ARCHIVE", "DIR");

    /** Paths become absolute, because in another directory the same name can be the manifest of another cluster. */
    static StartCommand of(ParseResult root, Dialect dialect, Path directory) {
        var arguments = new ArrayList<String>();
        var parsed = root;
        while (parsed.hasSubcommand()) {
            parsed = parsed.subcommand();
            arguments.add(parsed.commandSpec().name());
        }
        var command = new ParsedCommand(parsed, directory);
        command.own().forEach(arguments::add);
        if (dialect == Dialect.KUBEONE
                && KubeOneDefaults.of(parsed.commandSpec(), false).contains(APPROVE)) {
            arguments.add(APPROVE + "=false");
        }
        return new StartCommand(dialect == Dialect.KUBEONE, arguments, command.manifest());
    }

    private List<String> manifest() {
        var words = MANIFEST.stream().flatMap(this::file).toList();
        return words.contains("-m") ? words : List.of();
    }

    private Stream<String> own() {
        var positionals = parsed.matchedPositionalsSet().stream()
                .flatMap(each -> each.originalStringValues().stream().map(value -> located(each, value)));
        var options = parsed.matchedOptionsSet().stream()
                .filter(option -> !option.inherited())
                .filter(option ->
                        Stream.of(option.names()).noneMatch(name -> MANIFEST.contains(name) || OMITTED.contains(name)))
                .filter(option -> !(option.shortestName().equals("-f") && PATHS.contains(option.paramLabel())))
                .flatMap(this::words);
        return Stream.of(positionals, options, file("-f")).flatMap(words -> words);
    }

    /** Includes the default, which is relative too. */
    private Stream<String> file(String flag) {
        var option = parsed.commandSpec().optionsMap().get(flag);
        return option != null && option.getValue() instanceof String value && !value.isEmpty()
                ? Stream.of(option.shortestName(), located(option, value))
                : Stream.empty();
    }

    private Stream<String> words(OptionSpec option) {
        var name = option.longestName();
        if (option.getValue() instanceof Boolean on) {
            return Stream.of(on ? name : name + "=false");
        }
        return option.originalStringValues().stream().flatMap(value -> Stream.of(name, located(option, value)));
    }

    private String located(ArgSpec argument, String value) {
        return !PATHS.contains(argument.paramLabel()) || value.matches("-?|/.*")
                ? value
                : directory.toAbsolutePath() + "/" + value;
    }
}
