package dev.kubeone.client.console;

import dev.kubeone.catalog.objects.UnicodeText;
import dev.kubeone.manifests.loading.Caller;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;

/**
 * The streams, environment and clock available to a command. Tests supply their own.
 *
 * @param inputIsTerminal whether the user can be prompted
 * @param outputIsTerminal whether lines can be updated in place
 * @param directory the working directory
 */
public record ConsoleContext(
        PrintStream out,
        PrintStream err,
        BufferedReader in,
        boolean inputIsTerminal,
        boolean outputIsTerminal,
        Map<String, String> environment,
        Path directory,
        Clock clock) {

    public ConsoleContext {
        environment = Map.copyOf(environment);
    }

    public static ConsoleContext ofProcess() {
        return new ConsoleContext(
                stream(FileDescriptor.out),
                stream(FileDescriptor.err),
                new BufferedReader(UnicodeText.reader(new FileInputStream(FileDescriptor.in))),
                StandardStreams.isTerminal(0),
                StandardStreams.isTerminal(1),
                System.getenv(),
                Path.of("").toAbsolutePath(),
                Clock.systemUTC());
    }

    /** The variable's value, or "" if it is not set. */
    public String environment(String name) {
        return environment.getOrDefault(name, "");
    }

    public Caller caller() {
        return new Caller(environment, directory);
    }

    /** Identifies the current user as {@code user@machine}. */
    public String who() {
        var user = System.getProperty("user.name", "unknown");
        return user + "@" + HostName.of(environment);
    }

    // Always use UTF-8. A minimal container may default to ASCII, and plans can contain non-ASCII names.
    private static PrintStream stream(FileDescriptor descriptor) {
        return new PrintStream(new FileOutputStream(descriptor), true, StandardCharsets.UTF_8);
    }

    public void warn(String text) {
        err.println("warning: " + text);
    }
}
