package dev.kubeone.client.command;

import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "completion",
        description = "Generate a shell completion script.",
        footer = {
            "",
            "Examples:",
            "  source <(kubeone-client completion bash)",
            "  kubeone-client completion fish > ~/.config/fish/completions/kubeone-client.fish"
        })
final class CompletionCommand extends Subcommand {
    @Parameters(index = "0", paramLabel = "SHELL", description = "Shell: ${COMPLETION-CANDIDATES}.")
    private Shell shell;

    enum Shell {
        bash,
        zsh,
        fish
    }

    @Override
    public Integer call() {
        console().out().println(script());
        return 0;
    }

    private String script() {
        var program = command().getParent();
        var name = program.getCommandName();
        return switch (shell) {
            case bash -> AutoComplete.bash(name, program);
            // The generated script loads zsh's compatibility layer for bash completions.
            case zsh -> "#compdef " + name + "\n" + AutoComplete.bash(name, program);
            case fish -> FishCompletion.script(program);
        };
    }
}
