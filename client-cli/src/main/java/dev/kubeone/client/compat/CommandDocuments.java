package dev.kubeone.client.compat;

import dev.kubeone.client.output.DataWriter;
import dev.kubeone.client.output.OutputFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Renders the help of each command as a document, with the file names that KubeOne uses. */
public final class CommandDocuments {
    /** The document formats. */
    public enum Format {
        man,
        md,
        rest,
        yaml
    }

    record Page(String name, String synopsis, String description, String usage, List<Flag> options) {}

    record Flag(String name, String shorthand, String usage) {}

    private CommandDocuments() {}

    /** Returns the documents of a command and its subcommands, keyed by file name. */
    public static Map<String, String> of(CommandLine command, Format format) {
        var files = new TreeMap<String, String>();
        var name = command.getCommandSpec().qualifiedName();
        var file = name.replace(' ', '_');
        switch (format) {
            case man -> files.put(name.replace(' ', '-') + ".1", man(command, help(command)));
            case md -> files.put(file + ".md", "## " + name + "\n\n```text\n" + help(command) + "\n```\n");
            case rest -> files.put(file + ".rst", rest(name, help(command)));
            case yaml -> files.put(file + ".yaml", DataWriter.write(page(command), OutputFormat.yaml) + "\n");
        }
        command.getSubcommands().values().forEach(subcommand -> files.putAll(of(subcommand, format)));
        return files;
    }

    private static String help(CommandLine command) {
        return command.getUsageMessage().stripTrailing();
    }

    private static String man(CommandLine command, String help) {
        var name = command.getCommandSpec().qualifiedName("-");
        return ".TH \"" + name.toUpperCase(Locale.ROOT) + "\" \"1\"\n.SH NAME\n" + name + " \\- "
                + command.getCommandSpec().usageMessage().description()[0] + "\n.SH DESCRIPTION\n.nf\n"
                + help.replace("\\", "\\e").replace("-", "\\-").replaceAll("(?m)^[.']", "\\\\&$0") + "\n.fi\n";
    }

    private static String rest(String name, String help) {
        return name + "\n" + "-".repeat(name.length()) + "\n\n::\n\n"
                + help.lines().map(line -> ("  " + line).stripTrailing() + "\n").collect(Collectors.joining());
    }

    private static Page page(CommandLine command) {
        var spec = command.getCommandSpec();
        var description = spec.usageMessage().description();
        return new Page(
                spec.qualifiedName(),
                description[0],
                String.join("\n", description),
                command.getHelp().synopsis(0).strip().replaceAll("\\s+", " "),
                spec.options().stream()
                        .filter(option -> !option.hidden())
                        .map(CommandDocuments::flag)
                        .toList());
    }

    private static Flag flag(OptionSpec option) {
        return new Flag(
                option.longestName().replaceFirst("-+", ""),
                option.shortestName().startsWith("--")
                        ? ""
                        : option.shortestName().substring(1),
                String.join(" ", option.description()));
    }
}
