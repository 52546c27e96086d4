package dev.kubeone.client.command;

import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.plan.RunKind;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The {@code --patch} flag of a schedule. */
final class SchedulePatchOption {
    @Option(
            names = "--patch",
            paramLabel = "UPDATES",
            description = "Operating system updates to install after each reconciliation within upgrade.windows: all, "
                    + "security or none (default).")
    private @Nullable Updates updates;

    private enum Updates {
        all,
        security,
        none
    }

    /** Without the flag, returns the options unchanged. */
    RunOptions addTo(RunOptions options) {
        return updates == null
                ? options
                : options.and(new RunKind.PatchOptions(updates != Updates.none, updates == Updates.security, 0));
    }
}
