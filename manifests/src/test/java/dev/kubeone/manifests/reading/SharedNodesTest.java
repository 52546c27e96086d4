package dev.kubeone.manifests.reading;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.manifests.fields.ClusterFields;
import dev.kubeone.manifests.generated.GeneratedManifests;
import dev.kubeone.manifests.generated.SharedNodes;
import dev.kubeone.manifests.migration.ManifestVersion;
import dev.kubeone.manifests.migration.Migrated;
import dev.kubeone.manifests.migration.Migration;
import dev.kubeone.manifests.migration.MigrationNote;
import dev.kubeone.manifests.migration.MigrationRefusedException;
import dev.kubeone.manifests.migration.Obstacle;
import dev.kubeone.manifests.migration.OldManifests;
import dev.kubeone.manifests.reading.ManifestReader.Overlay;
import dev.kubeone.manifests.schema.Diagnostics;
import dev.kubeone.manifests.schema.YamlPath;
import dev.kubeone.manifests.schema.YamlTree;
import dev.kubeone.manifests.terraform.TerraformFile;
import dev.kubeone.testing.Seeds;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.nodes.Node;

/** Verifies that an alias is equivalent to its expanded value, and that changing one use does not affect others. */
class SharedNodesTest {
    private static final int MANIFESTS = 60;

    private static final TerraformFile TERRAFORM = new TerraformFile("tf.json", """
            {"kubeone_api": {"value": {"endpoint": "api.example.com"}},
             "kubeone_hosts": {"value": {"control_plane": {
               "cluster_name": "demo", "cloud_provider": "none",
               "public_address": ["198.51.100.1"], "private_address": ["10.0.0.1"]}}}}
            """.getBytes(StandardCharsets.UTF_8));

    private static final Map<String, String> CREDENTIALS = Map.of("cloudConfig", "[Global]", "csiConfig", "[Other]");

    static IntStream seeds() {
        return Seeds.upTo(MANIFESTS);
    }

    @Test
    void aFieldThatTheNextVersionFillsInIsNotFilledInWhereAnAliasRepeatsItsBlock() {
        ReadResult reading = ManifestReader.of("""
                apiVersion: kubeone.k8c.io/v1beta3
                kind: KubeOneCluster
                name: demo
                versions: {kubernetes: 1.34.4}
                cloudProvider: {none: {}}
                apiEndpoint: {host: 203.0.113.11}
                controlPlane: {hosts: [{publicAddress: 203.0.113.11}]}
                containerRuntime: {containerd: &c {}}
                loggingConfig: *c
                """).named("f").read();

        assertThat(reading.problems()).isEmpty();
        assertThat(reading.manifest().containerRuntime().containerd().deviceOwnershipFromSecurityContext())
                .isTrue();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aManifestWithAliasesIsReadAsOneWithout(int seed) {
        String plain = GeneratedManifests.text(new Random(seed));

        assertThat(read(SharedNodes.text(plain, new Random(seed)))).isEqualTo(read(plain));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aManifestOfTheNextVersionWithAliasesIsReadAsOneWithout(int seed) {
        String plain = newer(seed);

        assertThat(read(SharedNodes.text(plain, new Random(seed)))).isEqualTo(read(plain));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void anOldManifestWithAliasesIsReadAsOneWithout(int seed) {
        String plain = OldManifests.text(new Random(seed));

        assertThat(read(SharedNodes.text(plain, new Random(seed)))).isEqualTo(read(plain));
    }

    @ParameterizedTest
    @EnumSource(value = ManifestVersion.class, names = "UNVERSIONED", mode = EnumSource.Mode.EXCLUDE)
    void aManifestWithAliasesIsMigratedToWhatOneWithoutBecomes(ManifestVersion to) {
        seeds().mapToObj(seed ->
                        seed % 2 == 0 ? OldManifests.text(new Random(seed)) : GeneratedManifests.text(new Random(seed)))
                .forEach(plain -> assertThat(migrated(SharedNodes.text(plain, new Random(plain.hashCode())), to))
                        .as(plain)
                        .isEqualTo(migrated(plain, to)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void readingDoesNotMutateTree(int seed) {
        for (String plain : List.of(GeneratedManifests.text(new Random(seed)), newer(seed))) {
            String text = SharedNodes.text(plain, new Random(seed));
            Diagnostics diagnostics = new Diagnostics();
            Node root = YamlTree.parse(text, diagnostics).orElseThrow();
            String before = SharedNodes.written(root);

            Node whole = new Overlay(TERRAFORM, CREDENTIALS).over(Beta3.asBeta2(root, diagnostics), diagnostics);
            String laidOver = SharedNodes.written(whole);
            ClusterFields.SHAPE.read(whole, YamlPath.ROOT, diagnostics);

            assertThat(SharedNodes.written(root)).isEqualTo(before);
            assertThat(SharedNodes.written(whole)).isEqualTo(laidOver).isNotEqualTo(before);
        }
    }

    private static String newer(int seed) {
        String current = GeneratedManifests.text(new Random(seed));
        return Migration.migrate(current, ManifestVersion.V1BETA3).text().text();
    }

    /** Returns the result without line numbers, which differ between the two forms. */
    private static List<Object> read(String text) {
        ReadResult reading = ManifestReader.of(text).named("f").read();
        Stream<Object> problems = reading.problems().stream()
                .map(problem -> problem.path() + ": " + problem.message() + problem.hint())
                .sorted()
                .map(Object.class::cast);
        Stream<Object> warnings = reading.warnings().stream()
                .map(warning -> warning.replaceFirst("^f:[0-9]+:[0-9]+", "f"))
                .sorted()
                .map(Object.class::cast);
        Stream<Object> manifest = Stream.of(reading).filter(ReadResult::good).map(ReadResult::manifest);
        return Stream.of(problems, warnings, manifest).flatMap(all -> all).toList();
    }

    private static List<Object> migrated(String text, ManifestVersion to) {
        try {
            Migrated migrated = Migration.migrate(text, to);
            Object values = new Yaml(new SafeConstructor(new LoaderOptions()))
                    .load(migrated.text().text());
            return List.of(
                    values,
                    migrated.notes().stream()
                            .map(SharedNodesTest::said)
                            .sorted()
                            .toList());
        } catch (MigrationRefusedException refused) {
            return List.of(refused.obstacles().stream().map(Obstacle::message).toList());
        }
    }

    private static String said(MigrationNote note) {
        return note.kind() + note.path() + note.message();
    }
}
