package dev.kubeone.steps.addons.objects;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The example manifests from the docs: one per provider that has components, and one with all named addons. */
public final class ProviderExamples {
    private static final Path EXAMPLES = Path.of("../docs/examples");
    private static final Path FOLDER = EXAMPLES.resolve("providers");

    private ProviderExamples() {}

    /** Returns the provider names as they appear in manifests. */
    public static List<String> names() {
        try (var files = Files.list(FOLDER)) {
            return files.map(file -> file.getFileName().toString().replace(".yaml", ""))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @param registry the registry override for all images, or "" for none */
    public static KubeOneCluster manifest(String provider, String kubernetes, String registry) {
        return manifest(FOLDER.resolve(provider + ".yaml"), kubernetes, registry);
    }

    /**
     * Returns the manifest that enables every addon that is selected by name.
     *
     * @param registry the registry override for all images, or "" for none
     */
    public static KubeOneCluster addons(String registry) {
        return manifest(EXAMPLES.resolve("kubeone-addons.yaml"), "1.34.4", registry);
    }

    private static KubeOneCluster manifest(Path example, String kubernetes, String registry) {
        var reading = ManifestReader.of(text(example)
                        .replaceFirst("kubernetes: .*", "kubernetes: " + kubernetes)
                        .concat("registryConfiguration: {overwriteRegistry: \"" + registry + "\"}\n"))
                .read();
        assertThat(reading.problems()).as(example.toString()).isEmpty();
        return reading.manifest();
    }

    private static String text(Path example) {
        try {
            return Files.readString(example);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
