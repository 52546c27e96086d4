package dev.kubeone.client.backup;

import dev.kubeone.client.console.PrivateFile;
import dev.kubeone.manifests.files.NamedFile;
import dev.kubeone.manifests.loading.ManifestSource;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.FileFault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;

/** Extracts the addons, charts and other files that an archive has for a manifest. */
public final class ManifestFiles {

    private ManifestFiles() {}

    /**
     * Writes the files and directories that the manifest names and that do not exist. One that exists is left as it is.
     *
     * @return their paths; none if the manifest is invalid for another reason, or is a pipe that can be read only once
     */
    public static List<Path> extractMissing(ArchiveFile archive, Path manifest) {
        var directory = Objects.requireNonNull(manifest.toAbsolutePath().getParent());
        var missing = named(manifest).stream()
                .map(path -> Path.of(path).normalize())
                .filter(path ->
                        !path.isAbsolute() && Files.notExists(directory.resolve(path), LinkOption.NOFOLLOW_LINKS))
                .toList();
        if (missing.isEmpty()) {
            return List.of();
        }
        var extracted = new TreeSet<Path>();
        archive.files()
                .forEach((name, content) -> missing.stream()
                        .filter(Path.of(name)::startsWith)
                        .findFirst()
                        .ifPresent(path -> {
                            write(directory.resolve(name), content);
                            extracted.add(path);
                        }));
        return List.copyOf(extracted);
    }

    private static Collection<String> named(Path manifest) {
        if (!Files.isRegularFile(manifest)) {
            return List.of();
        }
        var read = ManifestSource.of(manifest.toString(), manifest).readAlone();
        return read.good() ? NamedFile.paths(read.manifest()).values() : List.of();
    }

    private static void write(Path file, byte[] content) {
        try {
            Files.createDirectories(file.getParent());
        } catch (IOException e) {
            throw FailureKind.USAGE.error(
                    "extract the manifest's files",
                    file.toString(),
                    FileFault.why(e),
                    "move the manifest to a writable directory",
                    e);
        }
        PrivateFile.stream(file, "a file of the manifest", "move the manifest to a writable directory", sink -> {
            sink.write(content);
            return file;
        });
    }
}
