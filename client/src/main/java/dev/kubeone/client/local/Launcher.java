package dev.kubeone.client.local;

import dev.kubeone.client.console.ConsoleContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Locates the worker launcher in the client's installation directory. */
public final class Launcher {
    private Launcher() {}

    /** Uses the system property {@code kubeone.home}, which the client launcher sets, or {@code KUBEONE_HOME}. */
    public static Optional<Path> worker(ConsoleContext console) {
        var home = System.getProperty("kubeone.home", console.environment("KUBEONE_HOME"));
        return home.isEmpty()
                ? Optional.empty()
                : Optional.of(Path.of(home, "bin", "kubeone-worker")).filter(Files::isExecutable);
    }
}
