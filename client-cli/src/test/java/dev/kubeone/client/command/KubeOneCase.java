package dev.kubeone.client.command;

import dev.kubeone.client.compat.Dialect;
import dev.kubeone.client.compat.MessageStreams;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Runs command lines, written as in a script, with either launcher. */
abstract class KubeOneCase extends CommandCase {
    final int kubeone(String line) {
        return run(Dialect.KUBEONE, line);
    }

    final int client(String line) {
        return run(Dialect.CLIENT, line);
    }

    /** Discards the output of earlier commands. */
    final int run(Dialect dialect, String line) {
        forget();
        var words = line.isEmpty() ? new String[0] : line.split(" ", -1);
        var code =
                Program.run(dialect, words, MessageStreams.formatted(console(), words), (flags, purpose) -> server());
        // Surefire records this output, which helps diagnose an unexpected exit code.
        System.out.println(dialect.executable() + " " + line + " → " + code + "\n" + err());
        return code;
    }

    final Path write(String name, String text) throws IOException {
        var file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }
}
