package dev.kubeone.client.local;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Starts detached processes that outlive the client and do not receive Ctrl-C from its terminal. */
final class BackgroundProcess {
    private static final Path NEW_SESSION = Path.of("/usr/bin/setsid");

    private BackgroundProcess() {}

    /**
     * @param environment variables added to the inherited environment
     * @param without variables that the process must not inherit
     * @param log the file to which output is appended
     */
    static ProcessHandle start(List<String> command, Map<String, String> environment, Set<String> without, Path log) {
        var builder = new ProcessBuilder(inNewSession(command))
                .directory(Objects.requireNonNull(log.getParent(), "the log file has no parent directory")
                        .toFile())
                .redirectInput(Path.of("/dev/null").toFile())
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .redirectErrorStream(true);
        builder.environment().keySet().removeAll(without);
        builder.environment().putAll(environment);
        try {
            return builder.start().toHandle();
        } catch (IOException cause) {
            throw new UncheckedIOException("could not start " + command.get(0), cause);
        }
    }

    // The child is not a process group leader, so setsid executes the command without forking and the PID is preserved.
    private static List<String> inNewSession(List<String> command) {
        if (!Files.isExecutable(NEW_SESSION)) {
            return command;
        }
        var all = new ArrayList<String>();
        all.add(NEW_SESSION.toString());
        all.addAll(command);
        return all;
    }
}
