package dev.kubeone.client.command;

import java.util.LinkedHashMap;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "version",
        description = {"Print the client version.", "Does not contact a server."},
        footer = {"", "Example:", "  kubeone-client version -o json"})
final class VersionCommand extends Subcommand {
    @Mixin
    private OutputOption output;

    @Override
    public Integer call() {
        var facts = new LinkedHashMap<String, String>();
        facts.put("version", ProductVersion.text());
        facts.put("java", Runtime.version().toString());
        var line = RootCommand.NAME + " " + facts.get("version") + " (Java " + facts.get("java") + ")";
        return output.answer(facts, List.of(line));
    }
}
