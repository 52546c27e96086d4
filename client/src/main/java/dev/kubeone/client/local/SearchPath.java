package dev.kubeone.client.local;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds binaries in a list of directories such as {@code PATH}. Relative directories are ignored. */
final class SearchPath {
    private SearchPath() {}

    static Optional<Path> find(String path, String binary) {
        return Stream.of(path.split(File.pathSeparator))
                .map(directory -> Path.of(directory, binary))
                .filter(candidate -> candidate.isAbsolute() && Files.isExecutable(candidate))
                .findFirst();
    }
}
