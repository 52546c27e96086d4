package dev.kubeone.client.manifest;

import dev.kubeone.model.beside.FileRefusedException;
import dev.kubeone.model.beside.RelativeFiles;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.ManifestPaths;
import dev.kubeone.model.manifest.beside.FilesCheck;
import dev.kubeone.model.manifest.beside.NamedFile;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.messages.NamedFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Reads the local files referenced by a manifest. Contents are cached so that a run uses a consistent snapshot. */
final class DirectoryFiles implements RelativeFiles {
    private static final String CHART = "data:application/gzip;base64,";

    private final Path folder;
    private final TreeMap<String, byte[]> read = new TreeMap<>();
    private final TreeMap<String, FileBundle> packed = new TreeMap<>();

    /** @param folder the absolute path of the manifest's directory */
    DirectoryFiles(Path folder) {
        this.folder = folder;
    }

    @Override
    public Optional<byte[]> read(String path, int largest) {
        var known = read.get(path);
        if (known == null) {
            known = content(ManifestPaths.resolve(path, folder), path, largest);
            read.put(path, known);
        }
        return Optional.of(known);
    }

    @Override
    public List<String> folder(String path) {
        pack(path);
        try {
            return AddonsBundle.secrets(ManifestPaths.resolve(path, folder));
        } catch (OperatorException refused) {
            var failure = refused.failure();
            throw new FileRefusedException(
                    "contains " + failure.where() + ", which cannot be read: " + failure.why(),
                    failure.next(),
                    refused);
        }
    }

    /** Bundles all files that are sent with a valid manifest. */
    FileBundle bundle(KubeOneCluster manifest) {
        var addons = manifest.addons();
        var bundle =
                addons == null || !addons.enable() || addons.path().isEmpty() ? FileBundle.EMPTY : pack(addons.path());
        var texts = new TreeMap<String, String>();
        for (var file : NamedFile.of(manifest)) {
            read(file.path(), file.kind().largest())
                    .ifPresent(bytes -> texts.put(file.field(), new String(bytes, StandardCharsets.UTF_8)));
        }
        var authority = manifest.certificateAuthority();
        if (authority.file().isEmpty() && !authority.bundle().isEmpty()) {
            texts.put(NamedFile.BUNDLE, authority.bundle());
        }
        for (var n = 0; n < manifest.helmReleases().size(); n++) {
            var release = manifest.helmReleases().get(n);
            if (release.besideManifest()) {
                texts.put(NamedFile.helmChart(n), CHART + Base64.getEncoder().encodeToString(chart(release.chart())));
            }
        }
        return bundle.with(NamedFiles.pack(texts));
    }

    private byte[] chart(String path) {
        return path.endsWith(".tgz")
                ? read(path, FilesCheck.LARGEST_CHART).orElseThrow()
                : AddonsBundle.chart(ManifestPaths.resolve(path, folder));
    }

    private FileBundle pack(String path) {
        return packed.computeIfAbsent(path, name -> {
            try {
                return AddonsBundle.pack(ManifestPaths.resolve(name, folder));
            } catch (OperatorException refused) {
                var failure = refused.failure();
                throw new FileRefusedException("cannot be packed: " + failure.why(), failure.next(), refused);
            }
        });
    }

    private byte[] content(Path file, String path, int largest) {
        try {
            var real = file.toRealPath();
            if (escapesDirectory(file, real)) {
                throw new FileRefusedException(
                        "is a symbolic link that points outside the manifest's directory, to " + real,
                        "If this is intended, use the path of the link target");
            }
            if (!Files.isRegularFile(real)) {
                throw new FileRefusedException(
                        Files.isDirectory(real) ? "is a directory" : "is not a regular file", "Specify a regular file");
            }
            var size = Files.size(real);
            if (size > largest) {
                throw new FileRefusedException(
                        "is " + size + " bytes, which exceeds the limit of " + largest,
                        "Check that the path is correct");
            }
            return Files.readAllBytes(real);
        } catch (NoSuchFileException absent) {
            throw new FileRefusedException("does not exist", resolvedPathHint(file, path), absent);
        } catch (AccessDeniedException denied) {
            throw new FileRefusedException("is not readable (permission denied)", "Check the file permissions", denied);
        } catch (IOException cause) {
            throw new FileRefusedException(
                    "cannot be read (" + cause.getClass().getSimpleName() + ")", resolvedPathHint(file, path), cause);
        }
    }

    /** Returns whether a path that appears to be inside the directory resolves to a file outside it. */
    private boolean escapesDirectory(Path file, Path real) throws IOException {
        return file.startsWith(folder) && !real.startsWith(folder.toRealPath());
    }

    private static String resolvedPathHint(Path file, String path) {
        return file.toString().equals(path) ? "" : "The path resolves to " + file;
    }
}
