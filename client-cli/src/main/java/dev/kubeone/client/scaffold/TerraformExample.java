package dev.kubeone.client.scaffold;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads the Terraform examples that the build copies from the docs into the client's resources. */
final class TerraformExample {
    private TerraformExample() {}

    /** Returns whether an example exists for the provider. */
    static boolean given(String provider) {
        return main(provider) != null;
    }

    /** Returns the example's file contents, keyed by name. */
    static Map<String, String> files(String provider) {
        var main = main(provider);
        if (main == null) {
            throw new IllegalArgumentException("no Terraform example for " + provider);
        }
        try {
            if (!main.getProtocol().equals("jar")) {
                return read(Path.of(main.toURI()));
            }
            try (var jar = FileSystems.newFileSystem(main.toURI(), Map.of())) {
                var inside = main.toString().substring(main.toString().indexOf("!/") + 1);
                return read(jar.getPath(inside));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("could not read the Terraform example for " + provider, e);
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Map<String, String> read(Path main) throws IOException {
        var directory = Objects.requireNonNull(main.getParent(), "main.tf has no parent directory");
        var files = new TreeMap<String, String>();
        try (var names = Files.list(directory)) {
            for (var file : names.toList()) {
                files.put(file.getFileName().toString(), Files.readString(file));
            }
        }
        // The documentation is not copied, so a link becomes the page's path.
        files.computeIfPresent(
                "README.md",
                (name, text) -> text.replaceAll(
                                "\\[([^\\]]+)]\\((?:\\.\\./){3}([^)#]*)[^)]*\\)",
                                "\"$1\" (`docs/$2` of KubeOne on Temporal)")
                        .replaceAll("\\[([^\\]]+)]\\(\\.\\./[^)]*\\)", "$1"));
        return Collections.unmodifiableMap(files);
    }

    private static @Nullable URL main(String provider) {
        return provider.matches("[A-Za-z]+")
                ? TerraformExample.class.getResource("terraform/" + provider + "/main.tf")
                : null;
    }
}
