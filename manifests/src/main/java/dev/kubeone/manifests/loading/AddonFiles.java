package dev.kubeone.manifests.loading;

import dev.kubeone.catalog.limits.InputLimit;
import dev.kubeone.model.beside.FileRefusedException;
import dev.kubeone.model.beside.FileText;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.FileFault;
import dev.kubeone.model.failure.OperatorException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the files of an addons directory that are applied: YAML and JSON files at its top level and in its direct
 * subdirectories. Symbolic links are followed. Hidden files belong to editors or version control and are skipped.
 */
final class AddonFiles {
    // Limits how much is read before packing, in case the directory contains a container image by mistake.
    static final long LARGEST = InputLimit.DIRECTORY.most();
    static final int MOST_FILES = InputLimit.DIRECTORY_FILES.most();

    private static final Pattern MANIFEST = Pattern.compile("(?is).*\\.(yaml|yml|json)");
    private static final Pattern OBJECT = Pattern.compile("(?m)^\\W*apiVersion\\W");

    private AddonFiles() {}

    /** Returns the text of each file by its path in the directory, in the order of the paths. */
    static Map<String, String> texts(Path directory) {
        var files =
                manifests(directory).stream().filter(file -> !isHidden(file)).toList();
        if (files.size() > MOST_FILES) {
            throw tooLarge(directory, "the directory contains more than " + MOST_FILES + " files");
        }
        var texts = new TreeMap<String, String>();
        var total = 0L;
        for (var file : files) {
            var content = content(directory, file);
            total += content.length;
            if (total > LARGEST) {
                throw tooLarge(directory, "the directory is larger than " + LARGEST / 1_000_000 + " MB");
            }
            texts.put(name(directory, file), text(file, content));
        }
        return texts;
    }

    /** Returns the hidden files that appear to contain objects, which KubeOne would apply. */
    static List<String> hidden(Path directory) {
        return manifests(directory).stream()
                .filter(file -> isHidden(file) && Files.isRegularFile(file) && Files.isReadable(file))
                .filter(file -> OBJECT.matcher(new String(content(directory, file), StandardCharsets.UTF_8))
                        .find())
                .map(file -> name(directory, file))
                .toList();
    }

    static String name(Path directory, Path file) {
        return directory.relativize(file).toString().replace('\\', '/');
    }

    private static List<Path> manifests(Path directory) {
        var files = new ArrayList<Path>();
        for (var entry : entries(directory)) {
            if (!Files.isDirectory(entry)) {
                files.add(entry);
            } else if (!isHidden(entry)) {
                files.addAll(entries(entry));
            }
        }
        files.removeIf(file -> !MANIFEST.matcher(file.getFileName().toString()).matches() || Files.isDirectory(file));
        return files;
    }

    private static List<Path> entries(Path directory) {
        try (var entries = Files.list(directory)) {
            return entries.sorted().toList();
        } catch (IOException cause) {
            throw failure(directory, FileFault.why(cause), "make the directory readable", cause);
        }
    }

    private static boolean isHidden(Path file) {
        return file.getFileName().toString().startsWith(".");
    }

    /** Skipping a broken link would prune the objects of its file. */
    private static byte[] content(Path directory, Path file) {
        if (!Files.isRegularFile(file)) {
            throw failure(
                    file,
                    Files.exists(file) ? "is not a regular file" : "is a broken symbolic link",
                    "fix or remove it",
                    null);
        }
        if (OwnFiles.include(file, directory)) {
            throw failure(file, OwnFiles.WHY, "remove it from the directory", null);
        }
        try (var in = Files.newInputStream(file)) {
            return in.readNBytes((int) LARGEST + 1);
        } catch (IOException cause) {
            throw failure(file, "cannot be read (" + FileFault.why(cause) + ")", "make the file readable", cause);
        }
    }

    private static String text(Path file, byte[] content) {
        try {
            return FileText.of(content);
        } catch (FileRefusedException refused) {
            throw failure(file, String.valueOf(refused.getMessage()), "save it as UTF-8", refused);
        }
    }

    static OperatorException tooLarge(Path directory, String why) {
        return failure(directory, why, "move images and charts elsewhere; addons should contain only manifests", null);
    }

    static OperatorException failure(Path where, String why, String next, @Nullable Throwable cause) {
        return FailureKind.MANIFEST.error("pack the addons", where.toString(), why, next, cause);
    }
}
