package dev.kubeone.client.command;

import dev.kubeone.client.compat.Dialect;
import java.lang.reflect.AnnotatedElement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

/** Adds KubeOne's command names to those in {@link Commands}. */
final class KubeOneCommands {
    private static final Map<String, AnnotatedElement> ALL = new TreeMap<>(Map.of(
            "addons",
            KubeOneAddonsCommand.class,
            "document",
            DocumentCommand.class,
            "install",
            OlderCommand.Install.class,
            "local",
            SingleNodeCommand.class,
            "migrate",
            MigrateCommand.class,
            "reset",
            StartResetCommand.class,
            "upgrade",
            OlderCommand.Upgrade.class,
            "version",
            KubeOneVersionCommand.class));

    /** {@code kubeone-client} accepts these too, but does not list them. */
    private static final Set<String> SHARED = Set.of("document", "install", "migrate", "reset", "upgrade");

    /** There, these prompt like its other commands. */
    private static final Map<String, AnnotatedElement> OF_CLIENT =
            Map.of("install", StartInstallCommand.class, "upgrade", StartUpgradeCommand.class);

    /** Command lines that run no command. */
    private static final Set<String> ROOT_ONLY = Set.of("--help", "-h", "help", "--version", "-V");

    private KubeOneCommands() {}

    /** Registers the commands that the words name, or all commands if they name none or one that lists them. */
    static void register(CommandLine root, Dialect dialect, String... words) {
        if (words.length == 1 && ROOT_ONLY.contains(words[0])) {
            // Reading the flags of all commands is slow. The synopsis needs one command.
            root.addSubcommand("version", CommandSpec.create());
            return;
        }
        var given = List.of(words);
        var own = ALL.keySet().stream()
                .filter(name -> dialect == Dialect.KUBEONE || (SHARED.contains(name) && given.contains(name)))
                .toList();
        var all = given.contains("completion")
                || given.contains("document")
                || given.stream()
                        .noneMatch(word -> own.contains(word) || Commands.all().containsKey(word));
        Commands.all().forEach((name, command) -> {
            if (!own.contains(name) && (all || given.contains(name))) {
                root.addSubcommand(parser(command, root));
            }
        });
        ALL.forEach((name, command) -> {
            if (own.contains(name) && (all || given.contains(name))) {
                root.addSubcommand(renamed(
                        parser(dialect == Dialect.CLIENT ? OF_CLIENT.getOrDefault(name, command) : command, root),
                        name));
            }
        });
    }

    /** Returns the first line of a command's description, if the dialect lists the command. */
    static Optional<String> summary(Dialect dialect, String name) {
        return Optional.ofNullable(dialect == Dialect.KUBEONE ? ALL.get(name) : null)
                .or(() -> Optional.ofNullable(Commands.all().get(name)))
                .map(command -> command.getAnnotation(Command.class).description()[0]);
    }

    /** Returns the names that are not in {@link Commands}. */
    static List<String> additional() {

        return ALL.keySet().stream()
                .filter(name -> !Commands.all().containsKey(name))
                .toList();
    }

    private static CommandLine parser(AnnotatedElement command, CommandLine root) {
        var line = new CommandLine(command, root.getFactory());
        if (line.getCommand() instanceof GroupCommand group) {
            var spec = line.getCommandSpec();
            group.order().forEach(name -> spec.addSubcommand(name, spec.removeSubcommand(name)));
        }
        return line;
    }

    private static CommandLine renamed(CommandLine command, String name) {
        KubeOneHelp.replaceInExamples(command, " " + command.getCommandName(), " " + name);
        return command.setCommandName(name);
    }
}
