package dev.kubeone.testing;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** Binaries that hosts have, but a machine with only a JDK may lack. */
public final class Tools {
    private Tools() {}

    /** Skips the test unless the binary is on PATH. */
    public static void assume(String name) {
        var path = Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator));
        Assumptions.assumeTrue(
                path.anyMatch(directory -> Files.isExecutable(Path.of(directory, name))), "needs " + name);
    }
}
