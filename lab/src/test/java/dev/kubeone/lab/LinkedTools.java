package dev.kubeone.lab;

import dev.kubeone.testing.Tools;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Creates a directory for PATH that contains only the named tools. */
final class LinkedTools {
    /** All that the launchers and local mode may need. Linux and macOS both have these. */
    static final List<String> OF_LAUNCHERS =
            List.of("cksum", "find", "grep", "head", "mkdir", "mv", "nice", "readlink", "rm", "rmdir", "sed", "tr");

    private LinkedTools() {}

    /** Links this machine's tools. */
    static Path of(Path directory, List<String> names) throws IOException {
        Files.createDirectories(directory);
        for (var name : names) {
            Files.createSymbolicLink(directory.resolve(name), find(name));
        }
        return directory;
    }

    /** Links BusyBox for each tool that it implements, and this machine's tool otherwise. */
    static Path ofBusyBox(Path directory, List<String> names) throws IOException {
        var busyBox = find("busybox");
        var applets = Program.run(Map.of(), "busybox", "--list")
                .mustSucceed()
                .output()
                .lines()
                .toList();
        Files.createDirectories(directory);
        for (var name : names) {
            Files.createSymbolicLink(directory.resolve(name), applets.contains(name) ? busyBox : find(name));
        }
        return directory;
    }

    /** Skips the test if the tool is missing. */
    private static Path find(String name) {
        Tools.assume(name);
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .map(each -> Path.of(each, name))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow();
    }
}
