package dev.kubeone.hosts;

/** The result of a command. Each output is limited to 4 MiB and is not redacted, because callers can read secrets. */
public record CommandResult(int exitCode, String stdout, String stderr) {
    public boolean succeeded() {
        return exitCode == 0;
    }
}
