package dev.kubeone.client.command;

import picocli.CommandLine.Option;

/** The {@code --timings} flag of the commands that follow a run until it finishes. */
final class TimingsOption {
    @Option(names = "--timings", description = "Print the duration of each stage and step when the run finishes.")
    private boolean timings;

    boolean enabled() {
        return timings;
    }
}
