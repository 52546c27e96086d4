package dev.kubeone.client.command;

import java.util.LinkedHashMap;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Column;
import picocli.CommandLine.Help.TextTable;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Renders the command list of the top-level help under task headings. */
final class CommandGroups {
    private static final int INDENT = 2;
    private static final int NAME_WIDTH = 22;

    private CommandGroups() {}

    static void install(CommandLine root) {
        var sections = root.getHelpSectionMap();
        sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING, help -> "");
        sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, CommandGroups::render);
    }

    private static String render(Help help) {
        var width = help.commandSpec().usageMessage().width();
        var text = new StringBuilder();
        var groups = new LinkedHashMap<>(Commands.groups());
        groups.put("KubeOne commands", KubeOneCommands.additional());
        groups.forEach((heading, names) -> {
            var table = TextTable.forColumns(
                    help.colorScheme(),
                    new Column(NAME_WIDTH, INDENT, Column.Overflow.SPAN),
                    new Column(width - NAME_WIDTH, 0, Column.Overflow.WRAP));
            for (var name : names) {
                // Commands are created lazily, so only some may be registered.
                var command = help.commandSpec().subcommands().get(name);
                if (command != null) {
                    table.addRowValues(
                            name, command.getCommandSpec().usageMessage().description()[0]);
                }
            }
            if (table.rowCount() > 0) {
                text.append(String.format("%n%s:%n%s", heading, table));
            }
        });
        return text.toString();
    }
}
