package dev.kubeone.manifests.terraform;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import dev.kubeone.manifests.golden.Golden;
import dev.kubeone.manifests.reading.ManifestProblem;
import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.manifests.reading.ReadResult;
import dev.kubeone.manifests.schema.Diagnostics;
import dev.kubeone.manifests.schema.YamlTree;
import dev.kubeone.model.manifest.CloudProvider;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.nodes.Node;

/**
 * Each directory is a test case with a manifest, Terraform outputs and the expected results. {@code kubeone.out}
 * contains the merged tree, and {@code kubeone.told} the diagnostics from reading it.
 */
class TerraformCasesTest {
    private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());
    private static final Path ROOT = Path.of("src/test/resources/terraform");

    static List<Path> cases() throws IOException {
        try (Stream<Path> folders = Files.list(ROOT)) {
            return folders.filter(Files::isDirectory).sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("cases")
    void outputsBecomeManifest(Path folder) throws IOException {
        Diagnostics diagnostics = new Diagnostics();
        Node manifest = YamlTree.parse(Files.readString(folder.resolve("kubeone.yaml")), diagnostics)
                .orElseThrow();
        String before = dump(manifest);

        Node merged = TerraformMerge.merged(manifest, outputs(folder), CloudProvider.NAMES, diagnostics);

        Golden.check(folder.resolve("kubeone.out"), dump(merged));
        assertThat(dump(manifest)).as("the manifest's own tree").isEqualTo(before);
    }

    @ParameterizedTest
    @MethodSource("cases")
    void reportsProblems(Path folder) throws IOException {
        ReadResult reading = ManifestReader.of(Files.readString(folder.resolve("kubeone.yaml")))
                .over(outputs(folder))
                .read();
        StringBuilder told = new StringBuilder();
        reading.problems().stream()
                .map(ManifestProblem::text)
                .forEach(line -> told.append(line).append('\n'));
        reading.warnings().forEach(line -> told.append("warning: ").append(line).append('\n'));
        told.append(reading.good() ? "good\n" : "");

        Golden.check(folder.resolve("kubeone.told"), told.toString());
        assertThat(told.toString()).doesNotContain("hunter2");
    }

    private static TerraformFile outputs(Path folder) throws IOException {
        return new TerraformFile("outputs.json", Files.readAllBytes(folder.resolve("outputs.json")));
    }

    /** Serializes without anchors, so that shared values are repeated for each host. */
    private static String dump(Node node) throws IOException {
        StringWriter text = new StringWriter();
        new Yaml().serialize(node, text);
        return YAML.writeValueAsString(new Yaml().load(text.toString()));
    }
}
