package dev.kubeone.manifests.loading;

import dev.kubeone.manifests.files.FileKind;
import dev.kubeone.manifests.files.FilesCheck;
import dev.kubeone.manifests.files.NamedFile;
import dev.kubeone.model.beside.FileRefusedException;
import dev.kubeone.model.beside.FileText;
import dev.kubeone.model.beside.RelativeFiles;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.ManifestPaths;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.messages.NamedFiles;
import dev.kubeone.model.secret.WorkerSecrets;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Reads the local files referenced by a manifest. Contents are cached so that a run uses a consistent snapshot. */
final class DirectoryFiles implements RelativeFiles {
    private static final String CHART = "data:application/gzip;base64,";

    private final Path directory;
    private final Path working;
    private final TreeMap<String, byte[]> read = new TreeMap<>();
    private final TreeMap<String, FileBundle> packed = new TreeMap<>();

    /**
     * @param directory the absolute path of the manifest's directory
     * @param working the working directory
     */
    DirectoryFiles(Path directory, Path working) {
        this.directory = directory;
        this.working = working.toAbsolutePath();
    }

    @Override
    public Located locate(String path) {
        var beside = resolve(path, directory);
        var other = resolve(path, working);
        if (!Files.exists(beside)) {
            return Files.exists(other)
                    ? new Located(
                            real(other), "is not relative to the manifest, so " + other + " is used, as in KubeOne")
                    : new Located(path, "");
        }
        var ambiguous = Files.exists(other) && !real(other).equals(real(beside));
        return new Located(real(beside), ambiguous ? "refers to " + beside + ", but KubeOne would use " + other : "");
    }

    private static String real(Path file) {
        return WorkerSecrets.real(file).toString();
    }

    private static Path resolve(String path, Path base) {
        try {
            return ManifestPaths.resolve(path, base);
        } catch (InvalidPathException invalid) {
            throw new FileRefusedException(
                    "is not a valid path (" + invalid.getReason() + ")", "Correct it, or use a UTF-8 locale", invalid);
        }
    }

    @Override
    public List<String> hidden(String path) {
        return AddonFiles.hidden(resolve(path, directory));
    }

    @Override
    public Optional<byte[]> read(String path, int largest) {
        var known = read.get(path);
        if (known == null) {
            known = content(resolve(path, directory), path, largest);
            read.put(path, known);
        }
        return Optional.of(known);
    }

    @Override
    public void requireAddons(String path) {
        pack(path);
        try {
            AddonsBundle.requireValid(resolve(path, directory));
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
            var path = file.kind() == FileKind.HELM_VALUES ? locate(file.path()).path() : file.path();
            read(path, file.kind().largest()).ifPresent(bytes -> texts.put(file.field(), FileText.of(bytes)));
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
        if (path.endsWith(".tgz")) {
            return read(locate(path).path(), FilesCheck.LARGEST_CHART).orElseThrow();
        }
        var besideManifest = Files.exists(resolve(path + "/Chart.yaml", directory));
        return AddonsBundle.chart(resolve(path, besideManifest ? directory : working));
    }

    private FileBundle pack(String path) {
        return packed.computeIfAbsent(path, name -> {
            try {
                return AddonsBundle.pack(resolve(name, directory));
            } catch (OperatorException refused) {
                var failure = refused.failure();
                var file = failure.where().equals(resolve(name, directory).toString()) ? "" : failure.where() + " ";
                throw new FileRefusedException("cannot be packed: " + file + failure.why(), failure.next(), refused);
            }
        });
    }

    private byte[] content(Path file, String path, int largest) {
        try {
            var real = file.toRealPath();
            if (OwnFiles.include(real, directory)) {
                throw new FileRefusedException(OwnFiles.WHY, "Store the content in a separate file");
            }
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
        return file.startsWith(directory) && !real.startsWith(directory.toRealPath());
    }

    private static String resolvedPathHint(Path file, String path) {
        return file.toString().equals(path) ? "" : "The path resolves to " + file;
    }
}
