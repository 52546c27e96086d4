package dev.kubeone.client.command;

import dev.kubeone.client.compat.Dialect;
import dev.kubeone.client.compat.KubeOneDefaults;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import picocli.CommandLine;

/** Adapts the help to the {@code kubeone} launcher: its name in the examples, and its defaults. */
final class KubeOneHelp {
    private KubeOneHelp() {}

    static void install(CommandLine command) {
        replaceInExamples(command, Dialect.CLIENT.executable(), Dialect.KUBEONE.executable());
        var spec = command.getCommandSpec();
        var defaults = KubeOneDefaults.of(spec, false);
        if (!defaults.isEmpty()) {
            var footer = new ArrayList<>(List.of("", "Set by default: " + String.join(" ", defaults)));
            footer.addAll(List.of(spec.usageMessage().footer()));
            spec.usageMessage().footer(footer.toArray(String[]::new));
        }
        command.getSubcommands().values().forEach(KubeOneHelp::install);
    }

    static void replaceInExamples(CommandLine command, String text, String replacement) {
        var usage = command.getCommandSpec().usageMessage();
        usage.footer(Arrays.stream(usage.footer())
                .map(line -> line.replace(text, replacement))
                .toArray(String[]::new));
    }
}
