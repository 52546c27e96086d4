package dev.kubeone.manifests.loading;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reads a chart directory. Hidden files belong to editors or version control and are skipped. */
final class ChartFiles {
    private static final int DEEPEST = 16;

    private ChartFiles() {}

    /** Returns the contents in Helm's layout, with all files under one top-level directory. */
    static Map<String, byte[]> contents(Path directory) throws IOException {
        var contents = new TreeMap<String, byte[]>();
        var total = 0L;
        for (var file : files(directory)) {
            total += Files.size(file);
            if (total > AddonFiles.LARGEST) {
                throw AddonFiles.tooLarge(
                        directory, "the directory is larger than " + AddonFiles.LARGEST / 1_000_000 + " MB");
            }
            if (OwnFiles.include(file, directory)) {
                throw AddonFiles.failure(file, OwnFiles.WHY, "remove it from the chart", null);
            }
            contents.put("chart/" + AddonFiles.name(directory, file), Files.readAllBytes(file));
        }
        return contents;
    }

    private static List<Path> files(Path directory) throws IOException {
        try (var walk = Files.walk(directory, DEEPEST, FileVisitOption.FOLLOW_LINKS)) {
            var found = walk.filter(Files::isRegularFile)
                    .filter(file -> !("/" + AddonFiles.name(directory, file)).contains("/."))
                    .limit(AddonFiles.MOST_FILES + 1L)
                    .toList();
            if (found.size() > AddonFiles.MOST_FILES) {
                throw AddonFiles.tooLarge(
                        directory, "the directory contains more than " + AddonFiles.MOST_FILES + " files");
            }
            return found;
        } catch (UncheckedIOException unreadable) {
            throw new IOException(unreadable.getMessage(), unreadable);
        }
    }
}
