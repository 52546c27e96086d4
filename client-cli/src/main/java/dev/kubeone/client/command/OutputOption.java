package dev.kubeone.client.command;

import dev.kubeone.client.dialogue.Screen;
import dev.kubeone.client.output.OutputFormat;
import picocli.CommandLine.Option;

/** The {@code -o} flag, which selects the output format. */
final class OutputOption {
    @Option(
            names = {"-o", "--output"},
            defaultValue = "text",
            paramLabel = "FORMAT",
            description = "Output format: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
    private OutputFormat format;

    Screen screen(RootCommand root) {
        return new Screen(root.around(), root.ink(), format);
    }
}
