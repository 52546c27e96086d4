package dev.kubeone.client.command;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.HostSelection;
import dev.kubeone.model.messages.RunOptions;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags that limit a run to some hosts. */
final class HostSelectionOption {
    @Option(
            names = "--hosts",
            split = ",",
            paramLabel = "HOST",
            description = "Select hosts by their hostnames or addresses in the manifest; separate with commas.")
    private @Nullable List<String> hosts;

    @Option(
            names = "--selector",
            paramLabel = "LABELS",
            description = "Select hosts by node labels: KEY=VALUE, KEY!=VALUE, KEY or !KEY; separate with commas.")
    private @Nullable String selector;

    /**
     * An empty value, such as that of an unset shell variable, must not select all hosts.
     *
     * @throws OperatorException of kind USAGE if a flag is empty or malformed
     */
    HostSelection selection() {
        var selection = new HostSelection(
                hosts == null ? List.of() : hosts.stream().map(String::strip).toList(),
                Objects.requireNonNullElse(selector, ""));
        if ((hosts != null && (hosts.isEmpty() || selection.hosts().contains(""))) || "".equals(selector)) {
            throw usage("--hosts or --selector has an empty value", "to select all hosts, omit the flag");
        }
        selection.malformed().ifPresent(part -> {
            throw usage(
                    "\"" + part + "\" in --selector is not a requirement", "use KEY=VALUE, KEY!=VALUE, KEY or !KEY");
        });
        return selection;
    }

    RunOptions addTo(RunOptions options) {
        return selection().all() ? options : options.and(selection());
    }

    private static OperatorException usage(String why, String next) {
        return FailureKind.USAGE.error("select hosts", "", why, next);
    }
}
