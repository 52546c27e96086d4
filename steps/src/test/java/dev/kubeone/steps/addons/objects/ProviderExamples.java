package dev.kubeone.steps.addons.objects;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.reading.ManifestReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The manifests of the documentation: one for each provider that has components, and one with every addon by its name. */
public final class ProviderExamples {
    private static final Path EXAMPLES = Path.of("../docs/examples");
    private static final Path FOLDER = EXAMPLES.resolve("providers");

    private ProviderExamples() {}

    /** Names of the providers, as manifests have them. */
    public static List<String> names() {
        try (var files = Files.list(FOLDER)) {
            return files.map(file -> file.getFileName().toString().replace(".yaml", ""))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @param registry that all images come from, or "" */
    public static KubeOneCluster manifest(String provider, String kubernetes, String registry) {
        return manifest(FOLDER.resolve(provider + ".yaml"), kubernetes, registry);
    }

    /**
     * With every component that only its name asks for.
     *
     * @param registry that all images come from, or ""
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
