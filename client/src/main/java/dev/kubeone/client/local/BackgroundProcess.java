package dev.kubeone.client.local;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Starts detached processes that outlive the client and do not receive Ctrl-C from its terminal. */
final class BackgroundProcess {
    /** macOS has the system call and Perl, but no setsid binary. */
    private static final String SETSID_IN_PERL =
            "setsid() > 0 or die qq(setsid: $!\\n); exec {$ARGV[0]} @ARGV or die qq($ARGV[0]: $!\\n)";

    private static final List<String> NEW_SESSION = newSession(System.getenv().getOrDefault("PATH", "/usr/bin:/bin"));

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

    /**
     * Returns the command that executes its arguments in a new session, or an empty list if there is none. The child is
     * not a process group leader, so neither command forks, and the PID is preserved.
     */
    static List<String> newSession(String path) {
        return SearchPath.find(path, "setsid")
                .map(setsid -> List.of(setsid.toString()))
                .or(() -> SearchPath.find(path, "perl")
                        .map(perl -> List.of(perl.toString(), "-MPOSIX", "-e", SETSID_IN_PERL, "--")))
                .orElse(List.of());
    }

    /** Whether {@link #start} can detach a process from the terminal. */
    static boolean detaches() {
        return !NEW_SESSION.isEmpty();
    }

    private static List<String> inNewSession(List<String> command) {
        return Stream.concat(NEW_SESSION.stream(), command.stream()).toList();
    }
}
