package dev.kubeone.client.local;

import dev.kubeone.client.console.ConsoleContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Builds the Temporal CLI with Go, for networks that can reach only a Go module proxy. */
record TemporalBuild(ConsoleContext console, Path program, Path go) {
    private static final String PACKAGE = TemporalVersion.PROGRAM + "/cmd/temporal";

    /** Returns the binary, or prints an error and returns empty if the build fails. */
    Optional<Path> build() {
        console.err()
                .println("Building the Temporal server with Go (first use only, about 3 minutes on 2 cores): " + PACKAGE
                        + " " + TemporalVersion.of(TemporalVersion.PROGRAM));
        try {
            var directory = Files.createTempDirectory(program.getParent(), "build");
            Files.writeString(directory.resolve("go.mod"), TemporalVersion.goMod());
            var process = process(directory).start();
            relay(process);
            if (process.waitFor() != 0) {
                console.err().println("Could not build the Temporal server: go build failed.");
                return Optional.empty();
            }
            TemporalDownload.install(Files.readAllBytes(directory.resolve("temporal")), program);
            for (var file : List.of("temporal", "go.mod", "go.sum", ".")) {
                Files.delete(directory.resolve(file).normalize());
            }
            return Optional.of(program);
        } catch (IOException cause) {
            console.err().println("Could not build the Temporal server: " + cause);
            return Optional.empty();
        } catch (InterruptedException woken) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    // Go fetches module checksums from its checksum database and records them in the build directory.
    private ProcessBuilder process(Path directory) {
        var builder = new ProcessBuilder(go.toString(), "build", "-mod=mod", "-v", "-o", "temporal", PACKAGE)
                .directory(directory.toFile())
                .redirectErrorStream(true);
        builder.environment().put("CGO_ENABLED", "0");
        return builder;
    }

    // Go prints every package it compiles. Show every hundredth line as progress.
    private void relay(Process process) throws IOException {
        try (var lines = process.inputReader()) {
            var count = 0;
            for (var line = lines.readLine(); line != null; line = lines.readLine()) {
                count++;
                if (count % 100 == 0) {
                    console.err().println("  " + count + " packages built, currently " + line);
                }
            }
        }
    }
}
