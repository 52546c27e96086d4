package dev.kubeone.client.command;

import dev.kubeone.client.compat.Dialect;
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

    static void install(CommandLine root, Dialect dialect) {
        var sections = root.getHelpSectionMap();
        sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING, help -> "");
        sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, help -> render(help, dialect));
    }

    private static String render(Help help, Dialect dialect) {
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
                KubeOneCommands.summary(dialect, name).ifPresent(summary -> table.addRowValues(name, summary));
            }
            if (table.rowCount() > 0) {
                text.append(String.format("%n%s:%n%s", heading, table));
            }
        });
        return text.toString();
    }
}
