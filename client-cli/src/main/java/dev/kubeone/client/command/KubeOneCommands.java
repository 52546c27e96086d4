package dev.kubeone.client.command;

import dev.kubeone.client.compat.Dialect;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

/** Adds KubeOne's command names to those in {@link Commands}. */
final class KubeOneCommands {
    private static final Map<String, Supplier<Object>> ALL = new TreeMap<>(Map.of(
            "addons",
            KubeOneAddonsCommand::new,
            "document",
            DocumentCommand::new,
            "install",
            InstallCommand::new,
            "local",
            SingleNodeCommand::new,
            "migrate",
            MigrateCommand::new,
            "reset",
            StartResetCommand::new,
            "upgrade",
            UpgradeCommand::new,
            "version",
            KubeOneVersionCommand::new));

    /** {@code kubeone-client} accepts these too, but does not list them. */
    private static final Set<String> SHARED = Set.of("document", "install", "migrate", "reset", "upgrade");

    /** There, these prompt like its other commands. */
    private static final Map<String, Supplier<Object>> OF_CLIENT =
            Map.of("install", StartInstallCommand::new, "upgrade", StartUpgradeCommand::new);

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
        var namesOwn = own.stream().anyMatch(given::contains);
        var namesOther = others().stream().anyMatch(given::contains);
        var all = given.contains("completion") || given.contains("document") || (!namesOwn && !namesOther);
        if (all || namesOther) {
            for (var command : all ? Commands.all() : Commands.in(words)) {
                var line = new CommandLine(command);
                if (!own.contains(line.getCommandName())) {
                    root.addSubcommand(line);
                }
            }
        }
        ALL.forEach((name, command) -> {
            if (own.contains(name) && (all || given.contains(name))) {
                var chosen = dialect == Dialect.CLIENT ? OF_CLIENT.getOrDefault(name, command) : command;
                root.addSubcommand(renamed(new CommandLine(chosen.get()), name));
            }
        });
    }

    /** Returns the first line of a command's description, if the dialect lists the command. */
    static Optional<String> summary(Dialect dialect, String name) {
        return Optional.ofNullable(dialect == Dialect.KUBEONE ? ALL.get(name) : null)
                .or(() -> Commands.named(name))
                .map(command ->
                        command.get().getClass().getAnnotation(Command.class).description()[0]);
    }

    /** Returns the names that are not in {@link Commands}. */
    static List<String> additional() {
        var others = others();
        return ALL.keySet().stream().filter(name -> !others.contains(name)).toList();
    }

    private static List<String> others() {
        return Commands.groups().values().stream().flatMap(List::stream).toList();
    }

    private static CommandLine renamed(CommandLine command, String name) {
        KubeOneHelp.replaceInExamples(command, " " + command.getCommandName(), " " + name);
        return command.setCommandName(name);
    }
}
