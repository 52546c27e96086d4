package dev.kubeone.client.command;

import dev.kubeone.client.follow.Screen;
import dev.kubeone.client.output.OutputFormat;
import java.util.Arrays;
import java.util.List;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The {@code -o} flag, which selects the output format. */
final class OutputOption extends CommandPart {
    @Option(
            names = {"-o", "--output"},
            defaultValue = "text",
            paramLabel = "FORMAT",
            converter = Format.class,
            description = "Output format: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
    private OutputFormat format;

    /** Also accepts {@code table}, which is KubeOne's name for the text format. */
    static final class Format implements ITypeConverter<OutputFormat> {
        @Override
        public OutputFormat convert(String name) {
            return Arrays.stream(OutputFormat.values())
                    .filter(format -> format.name().equalsIgnoreCase(name.equals("table") ? "text" : name))
                    .findFirst()
                    .orElseThrow(() -> new TypeConversionException(
                            "expected one of " + Arrays.toString(OutputFormat.values()) + " but was '" + name + "'"));
        }
    }

    Screen screen() {
        return new Screen(console(), root().ink(), format)
                .naming(root().verbose())
                .with(root().hints());
    }

    /** Prints the result of a command that has succeeded, and returns its exit code. */
    int answer(Object data, List<String> lines) {
        screen().answer(data, lines);
        return 0;
    }
}
