package dev.kubeone.client.manifest;

import dev.kubeone.client.console.BoundedFile;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.ManifestPaths;
import dev.kubeone.model.manifest.reading.ManifestReader;
import dev.kubeone.model.manifest.reading.ReadResult;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.terraform.TerraformFile;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Where a manifest comes from.
 *
 * @param file as the operator gave it
 * @param directory what a relative file is relative to
 * @param terraform what Terraform made
 * @param credentials what a credentials file holds, by name
 */
public record ManifestSource(String file, Path directory, TerraformFile terraform, Map<String, String> credentials) {
    // A manifest of a thousand hosts has less than 1 MB; whoever names a disk image by mistake hears of it at once.
    private static final int LARGEST = 8_000_000;

    public ManifestSource {
        credentials = Map.copyOf(credentials);
    }

    /** A file with nothing laid over it. */
    public static ManifestSource of(String file, Path directory) {
        return new ManifestSource(file, directory, TerraformFile.NONE, Map.of());
    }

    /** With what Terraform made laid over it. */
    public ManifestSource over(TerraformFile outputs) {
        return new ManifestSource(file, directory, outputs, credentials);
    }

    /** With what a credentials file holds, by name. */
    public ManifestSource with(Map<String, String> values) {
        return new ManifestSource(file, directory, terraform, values);
    }

    /**
     * Reads and checks only; problems are in the result. The file is read once: it may be a pipe.
     *
     * @throws OperatorException if the file or the addons beside it cannot be read
     */
    public ReadResult read() {
        var files = new DirectoryFiles(folder());
        var reading = read(files);
        if (reading.good()) {
            // Files that are good one by one may be too large together.
            fitting(files.bundle(reading.manifest()), FileBundle.MAX_BYTES);
        }
        return reading;
    }

    private ReadResult read(DirectoryFiles files) {
        return ManifestReader.of(content(file, directory))
                .named(file)
                .over(terraform)
                .with(credentials)
                .beside(files)
                .read();
    }

    /**
     * Reads, checks and packs.
     *
     * @throws ManifestRefusedException with all problems of the manifest
     * @throws OperatorException if the file or the addons beside it cannot be read
     */
    public ManifestFile load() {
        var files = new DirectoryFiles(folder());
        var reading = read(files);
        if (!reading.problems().isEmpty()) {
            throw new ManifestRefusedException(file, reading.problems(), reading.warnings());
        }
        if (reading.manifest().controlPlane().hosts().isEmpty()) {
            throw new OperatorException(new Failure(
                    FailureKind.MANIFEST,
                    "read the manifest",
                    file,
                    "this version makes no machines for controlPlane.nodeSets",
                    "make the hosts and name them under controlPlane.hosts"));
        }
        return new ManifestFile(
                ManifestPaths.absolute(reading.manifest(), folder()),
                fitting(files.bundle(reading.manifest()), FileBundle.MAX_BYTES),
                reading.warnings(),
                new InlineSecrets(
                        reading.secrets(), sealer -> ManifestPaths.absolute(reading.sealed(sealer), folder())),
                ProviderSecrets.NONE);
    }

    private Path folder() {
        return Objects.requireNonNull(
                directory.resolve(file).toAbsolutePath().normalize().getParent(), "a manifest lies in a folder");
    }

    /** @param limit bytes that all of it together may have when packed */
    FileBundle fitting(FileBundle bundle, int limit) {
        if (bundle.size() <= limit) {
            return bundle;
        }
        var largest = bundle.named().fields().keySet().stream()
                .max(Comparator.comparingInt(
                        field -> bundle.named().text(field).map(String::length).orElse(0)))
                .orElse("");
        throw new OperatorException(new Failure(
                FailureKind.MANIFEST,
                "pack the files beside the manifest",
                file,
                "addons and named files together have " + bundle.size() + " bytes when packed, " + limit + " fit",
                "make them smaller; the largest named one is that of " + largest));
    }

    static byte[] content(String file, Path directory) {
        var path = directory.resolve(file);
        try {
            return BoundedFile.read(path, LARGEST)
                    .orElseThrow(() -> unreadable(
                            file, "it has more than " + LARGEST / 1_000_000 + " MB; is it a manifest?", null));
        } catch (NoSuchFileException cause) {
            throw unreadable(file, "there is no such file", cause);
        } catch (IOException cause) {
            throw unreadable(file, String.valueOf(cause.getMessage()), cause);
        }
    }

    private static OperatorException unreadable(String file, String why, @Nullable Throwable cause) {
        return new OperatorException(
                new Failure(FailureKind.MANIFEST, "read the manifest", file, why, "name it with -m FILE"), cause);
    }
}
