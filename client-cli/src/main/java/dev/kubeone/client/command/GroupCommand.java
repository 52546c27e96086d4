package dev.kubeone.client.command;

import java.util.List;

/** Base class for a command that only has subcommands. */
abstract class GroupCommand extends Subcommand {
    /** The order of the subcommands in the help, unless it is that of their classes followed by the methods by name. */
    List<String> order() {
        return List.of();
    }

    @Override
    public Integer call() {
        if (isKubeOne()) {
            command().usage(console().out());
            return 0;
        }
        var names = command().getSubcommands().keySet();
        throw invalid("missing subcommand: expected " + (names.size() > 1 ? "one of " : "") + String.join(", ", names));
    }
}
