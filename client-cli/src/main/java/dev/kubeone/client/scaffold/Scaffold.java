package dev.kubeone.client.scaffold;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.CloudProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Generates the files for a new cluster directory. */
public final class Scaffold {
    private static final String ADDONS = "addons/.gitkeep";

    private Scaffold() {}

    /** Returns the validation errors for the options, or an empty list if they are valid. */
    public static List<String> problems(InitOptions options) {
        if (!CloudProvider.NAMES.contains(options.provider())) {
            return List.of("\"" + options.provider() + "\" is not a supported provider; expected one of "
                    + String.join(", ", CloudProvider.NAMES));
        }
        if (options.terraform() && !offersTerraform(options.provider())) {
            return List.of("there is no Terraform example for " + options.provider()
                    + "; omit --terraform and list your hosts in the manifest");
        }
        return ManifestScaffold.problems(options);
    }

    /** Returns whether a Terraform example exists for the provider. */
    public static boolean offersTerraform(String provider) {
        return TerraformExample.given(provider);
    }

    /** Returns the file contents, keyed by relative path. */
    public static Map<String, String> files(InitOptions options) {
        var files = new TreeMap<String, String>();
        files.put(ManifestScaffold.FILE, ManifestScaffold.of(options));
        files.put(ADDONS, "");
        if (options.terraform()) {
            files.putAll(TerraformExample.files(options.provider()));
            files.put("terraform.tfvars", "cluster_name = \"" + options.cluster() + "\"\n");
        }
        return files;
    }

    /**
     * Writes all files, or none if any of them already exists.
     *
     * @throws OperatorException if a file exists or cannot be written
     */
    public static void write(Path directory, Map<String, String> files) {
        var there = files.keySet().stream()
                .filter(name ->
                        !name.equals(ADDONS) && Files.exists(directory.resolve(name), LinkOption.NOFOLLOW_LINKS))
                .toList();
        if (!there.isEmpty()) {
            throw failure(
                    directory,
                    "the directory already contains " + String.join(", ", there),
                    "choose another directory",
                    null);
        }
        try {
            for (var file : files.entrySet()) {
                write(directory.resolve(file.getKey()), file.getValue());
            }
        } catch (IOException e) {
            throw failure(
                    directory, e.getClass().getSimpleName() + ": " + e.getMessage(), "make the directory writable", e);
        }
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        if (!text.isEmpty() || !Files.exists(file)) {
            Files.writeString(file, text, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        }
    }

    private static OperatorException failure(Path directory, String why, String next, @Nullable Exception cause) {
        return FailureKind.USAGE.error("write a new cluster's files", directory.toString(), why, next, cause);
    }
}
