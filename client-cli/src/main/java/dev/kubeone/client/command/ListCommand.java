package dev.kubeone.client.command;

import dev.kubeone.client.dialogue.ListDialogue;
import dev.kubeone.client.server.Purpose;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "list",
        description = {"List clusters and their latest runs.", "Also reports open runs that are unsigned."},
        footer = {"", "Example:", "  kubeone-client list -o json"})
final class ListCommand implements Callable<Integer> {
    @ParentCommand
    private RootCommand root;

    @Mixin
    private OutputOption output;

    @Override
    public Integer call() {
        try (var server = root.servers().open(root.flags(), Purpose.LOOK)) {
            return new ListDialogue(output.screen(root)).run(server);
        }
    }
}
