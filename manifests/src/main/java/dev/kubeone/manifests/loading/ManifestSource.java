package dev.kubeone.manifests.loading;

import dev.kubeone.catalog.limits.InputLimit;
import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.manifests.reading.ReadResult;
import dev.kubeone.manifests.terraform.TerraformFile;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.ManifestPaths;
import dev.kubeone.model.messages.FileBundle;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;

/**
 * The inputs from which a manifest is loaded.
 *
 * @param file the path as given on the command line
 * @param directory the base directory for a relative path
 * @param terraform the Terraform output to merge
 * @param credentials the entries of the credentials file
 */
public record ManifestSource(String file, Path directory, TerraformFile terraform, Map<String, String> credentials) {
    // A manifest with 1,000 hosts is under 1 MB. The limit fails fast on a wrong file, such as a disk image.
    private static final int LARGEST = InputLimit.MANIFEST.most();

    public ManifestSource {
        credentials = Map.copyOf(credentials);
    }

    /** Creates a source without Terraform output or credentials. */
    public static ManifestSource of(String file, Path directory) {
        return new ManifestSource(file, directory, TerraformFile.NONE, Map.of());
    }

    /** Returns a copy that merges the given Terraform output. */
    public ManifestSource over(TerraformFile outputs) {
        return new ManifestSource(file, directory, outputs, credentials);
    }

    /** Returns a copy that uses the given credentials file entries. */
    public ManifestSource with(Map<String, String> values) {
        return new ManifestSource(file, directory, terraform, values);
    }

    /**
     * Reads and validates the manifest, reporting problems in the result. The file may be a pipe, so it is read once.
     *
     * @throws OperatorException if the file or its addons cannot be read
     */
    public ReadResult read() {
        return read(content(file, directory));
    }

    /** Like {@link #read()}, for a content that takes the place of the file. */
    public ReadResult read(byte[] content) {
        var files = new DirectoryFiles(folder(), directory);
        var addons = new AddonsCheck(folder(), credentials);
        var reading = addons.addedTo(reader(content, files).read(addons::check));
        if (reading.good()) {
            // Files that are individually valid may exceed the total size limit.
            fitting(files.bundle(reading.manifest()), FileBundle.MAX_BYTES);
        }
        return reading;
    }

    /** Reads and validates the manifest as if the files that it references were valid. */
    public ReadResult readAlone() {
        return ManifestReader.of(content(file, directory))
                .named(file)
                .over(terraform)
                .with(credentials)
                .read();
    }

    private ManifestReader reader(byte[] content, DirectoryFiles files) {
        return ManifestReader.of(content)
                .named(file)
                .over(terraform)
                .with(credentials)
                .beside(files);
    }

    /**
     * Reads and validates the manifest and packs the files that it references.
     *
     * @throws ManifestRefusedException if the manifest is invalid
     * @throws OperatorException if the file or its addons cannot be read
     */
    public ManifestFile load() {
        return load(content(file, directory));
    }

    /** Like {@link #load()}, for a content that takes the place of the file. */
    public ManifestFile load(byte[] content) {
        var files = new DirectoryFiles(folder(), directory);
        var reading = reader(content, files).read();
        if (!reading.problems().isEmpty()) {
            throw new ManifestRefusedException(file, reading.problems(), reading.warnings());
        }
        if (reading.manifest().controlPlane().hosts().isEmpty()) {
            throw FailureKind.MANIFEST.error(
                    "read the manifest",
                    file,
                    "this version cannot provision machines for controlPlane.nodeSets",
                    "replace them with controlPlane.hosts, or with Terraform's output and -t; for a running cluster, use kubeone-client config import -m FILE --host ADDRESS");
        }
        return new ManifestFile(
                ManifestPaths.absolute(reading.manifest(), folder()),
                fitting(files.bundle(reading.manifest()), FileBundle.MAX_BYTES),
                reading.warnings(),
                new InlineSecrets(
                        reading.secrets(), sealer -> ManifestPaths.absolute(reading.sealed(sealer), folder())),
                ProviderSecrets.NONE);
    }

    /** Like {@link #load()}, and also requires and includes the credentials of the provider and the addons. */
    public ManifestFile loadForRun(Caller caller) {
        var loaded = load();
        CredentialCheck.require(loaded.manifest().cloudProvider(), credentials, caller);
        CredentialCheck.requireForMachines(loaded.manifest(), credentials, caller);
        return loaded.withCredentials(credentials, caller);
    }

    /** The directory that relative paths in the manifest start at. */
    public Path folder() {
        return Objects.requireNonNull(
                directory.resolve(file).toAbsolutePath().normalize().getParent(),
                "the manifest has no parent directory");
    }

    /** @param limit the maximum packed size of the bundle, in bytes */
    FileBundle fitting(FileBundle bundle, int limit) {
        if (bundle.size() <= limit) {
            return bundle;
        }
        var largest = bundle.named().fields().keySet().stream()
                .max(Comparator.comparingInt(
                        field -> bundle.named().text(field).map(String::length).orElse(0)))
                .orElse("");
        throw FailureKind.MANIFEST.error(
                "pack the referenced files",
                file,
                "addons and referenced files total " + bundle.size() + " bytes when packed, which exceeds the limit of "
                        + limit,
                "reduce their size; the largest file is referenced by " + largest);
    }

    static byte[] content(String file, Path directory) {
        var path = directory.resolve(file);
        try {
            return BoundedFile.read(path, LARGEST)
                    .orElseThrow(() -> FailureKind.MANIFEST.error(
                            "read the manifest",
                            file,
                            "the file is larger than " + LARGEST / 1_000_000 + " MB",
                            "check that it is the manifest; one with 1,000 hosts is under 1 MB"));
        } catch (NoSuchFileException cause) {
            throw unreadable(file, "no such file", cause);
        } catch (IOException cause) {
            throw unreadable(file, String.valueOf(cause.getMessage()), cause);
        }
    }

    private static OperatorException unreadable(String file, String why, Throwable cause) {
        return FailureKind.MANIFEST.error("read the manifest", file, why, "specify the manifest with -m FILE", cause);
    }
}
