package dev.kubeone.client.console;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Detects whether an individual standard stream is a terminal. */
final class StandardStreams {
    private StandardStreams() {}

    static boolean isTerminal(int descriptor) {
        var link = Path.of("/proc/self/fd/" + descriptor);
        if (!Files.isSymbolicLink(link)) {
            return ask(descriptor);
        }
        try {
            var target = Files.readSymbolicLink(link).toString();
            return target.startsWith("/dev/pts/") || target.startsWith("/dev/tty") || target.equals("/dev/console");
        } catch (IOException unreadable) {
            return false;
        }
    }

    // Without procfs, run the test in a child process that inherits the streams.
    private static boolean ask(int descriptor) {
        try {
            return new ProcessBuilder("test", "-t", Integer.toString(descriptor))
                            .inheritIO()
                            .start()
                            .waitFor()
                    == 0;
        } catch (IOException unknown) {
            return false;
        } catch (InterruptedException woken) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
