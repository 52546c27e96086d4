package dev.kubeone.client.local;

import dev.kubeone.client.console.ConsoleContext;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Finds the {@code temporal} program, or brings it once. */
final class TemporalProgram {
    private final ConsoleContext around;
    private final LocalDirectories folders;

    TemporalProgram(ConsoleContext around, LocalDirectories folders) {
        this.around = around;
        this.folders = folders;
    }

    /** The program, or nothing where it can neither be found nor brought; why not has been said by then. */
    Optional<Path> get() {
        return cached().filter(this::current)
                .or(() -> onPath("temporal"))
                .or(this::bring)
                .or(this::cached);
    }

    private Optional<Path> cached() {
        return Optional.of(folders.program()).filter(Files::isExecutable);
    }

    /** Whether its server is of the version that this client wants; an earlier client may have brought another. */
    private boolean current(Path program) {
        try {
            var process = new ProcessBuilder(program.toString(), "--version")
                    .redirectErrorStream(true)
                    .start();
            var said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return said.contains("Server " + TemporalVersion.of(TemporalVersion.SERVER) + ",");
        } catch (IOException cause) {
            around.err().println(program + " cannot be used: " + cause.getMessage());
            return false;
        }
    }

    private Optional<Path> onPath(String program) {
        for (var folder : around.environment("PATH").split(File.pathSeparator)) {
            var candidate = folder.isEmpty() ? null : Path.of(folder, program);
            if (candidate != null && candidate.isAbsolute() && Files.isExecutable(candidate)) {
                return Optional.of(candidate);
            }
        }
        return Optional.empty();
    }

    private Optional<Path> bring() {
        var err = around.err();
        if (!around.environment("KUBEONE_OFFLINE").isEmpty()) {
            err.println("KUBEONE_OFFLINE is set: the Temporal server is not fetched.");
            return Optional.empty();
        }
        return new TemporalDownload(around, folders.program())
                .fetch()
                .or(() -> onPath("go").flatMap(go -> new TemporalBuild(around, folders.program(), go).build()));
    }
}
