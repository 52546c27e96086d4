package dev.kubeone.client.local;

import dev.kubeone.client.console.ConsoleContext;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Locates the {@code temporal} binary, downloading or building it on first use. */
record TemporalProgram(ConsoleContext console, LocalDirectories directories) {
    /** Returns the binary, or prints the reason and returns empty if it cannot be obtained. */
    Optional<Path> get() {
        return present().or(this::bring).or(this::cached);
    }

    /** Returns the binary if the machine has a suitable one. */
    Optional<Path> present() {
        return cached().filter(this::current).or(() -> onPath("temporal"));
    }

    private Optional<Path> cached() {
        return Optional.of(directories.temporalBinary()).filter(Files::isExecutable);
    }

    /** Returns whether the binary contains the required server version. An older client may have cached another. */
    private boolean current(Path program) {
        try {
            var process = new ProcessBuilder(program.toString(), "--version")
                    .redirectErrorStream(true)
                    .start();
            var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return output.contains("Server " + TemporalVersion.of(TemporalVersion.SERVER) + ",");
        } catch (IOException cause) {
            console.err().println("Could not run " + program + ": " + cause.getMessage());
            return false;
        }
    }

    private Optional<Path> onPath(String program) {
        return SearchPath.find(console.environment("PATH"), program);
    }

    private Optional<Path> bring() {
        var err = console.err();
        if (!console.environment("KUBEONE_OFFLINE").isEmpty()) {
            err.println("Skipping the Temporal server download because KUBEONE_OFFLINE is set.");
            return Optional.empty();
        }
        return new TemporalDownload(console, directories.temporalBinary())
                .fetch()
                .or(() -> onPath("go")
                        .flatMap(go -> new TemporalBuild(console, directories.temporalBinary(), go).build()));
    }
}
