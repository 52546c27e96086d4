package dev.kubeone.steps.index;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.manifests.files.NamedFile;
import dev.kubeone.model.fields.Defaults;
import dev.kubeone.model.manifest.Features;
import dev.kubeone.model.manifest.Features.AdmissionFile;
import dev.kubeone.model.manifest.Features.EventRateLimit;
import dev.kubeone.model.messages.NamedFiles;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.steps.Example;
import dev.kubeone.steps.UpgradeExample;
import dev.kubeone.steps.apiserver.Featured;
import dev.kubeone.steps.feature.Feature;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.step.ClusterStep;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Observation, drift detection and feature lists depend only on what each feature declares. */
class FeaturesTest {
    private static final Path TABLE = Path.of("../docs/reference/features.md");
    private static final OsCatalog CATALOG = OsCatalog.shipped();

    @Test
    void probesEveryFileThatAStepCompares() {
        var compared = new TreeSet<String>();
        for (var view : pictures()) {
            for (var feature : FeatureIndex.ALL) {
                var looked = feature.files(view.manifest(), CATALOG).toList();
                var files = files(feature, view);
                assertThat(looked).as(feature.name()).containsAll(files);
                compared.addAll(files);
            }
        }
        // Guard against a vacuous pass: the views cover bare hosts, nodes without managed files, and all API server
        // features.
        assertThat(compared)
                .contains(
                        "/etc/containerd/config.toml",
                        "/etc/apt/sources.list.d/kubeone-kubernetes.list",
                        "/etc/yum.repos.d/kubeone-kubernetes.repo",
                        "/etc/kubernetes/kubeone/admission/config.yaml",
                        "/etc/sysctl.d/zzz-kubeone.conf");
    }

    /** A step shared by two features would be reported as drift twice. */
    @Test
    void everyStepBelongsToOneFeature() {
        // Component steps share one name, so compare their titles.
        assertThat(FeatureIndex.onCluster()).extracting(ClusterStep::title).doesNotHaveDuplicates();
        assertThat(FeatureIndex.ALL.stream()
                        .flatMap(feature -> feature.onHosts().stream())
                        .map(placed -> placed.step().name()))
                .doesNotHaveDuplicates();
        assertThat(FeatureIndex.ALL).extracting(Feature::name).doesNotHaveDuplicates();
        assertThat(FeatureIndex.ALL)
                .allSatisfy(feature ->
                        assertThat(feature.drift().fixable()).as(feature.name()).isTrue());
    }

    @Test
    void theTableOfTheDocumentationIsThatOfTheFeatures() throws IOException {
        var text = table();
        if (Boolean.getBoolean("golden.update")) {
            Files.writeString(TABLE, text);
        }
        assertThat(TABLE)
                .as("write it with -Dgolden.update=true, then read what it says")
                .hasContent(text);
    }

    private static List<ClusterView> pictures() {
        var limit = new EventRateLimit(true, new AdmissionFile("limits.yaml"));
        var featured = Featured.manifest();
        return List.of(
                Example.wanted(Example.manifest(), Example.facts(Example.manifest(), facts -> facts)),
                Example.wanted(
                        Example.manifest(),
                        Example.facts(Example.manifest(), facts -> Example.with(facts, Example.ROCKY))),
                Example.wanted(featured, Example.facts(featured, facts -> facts)),
                UpgradeExample.at("1.34.4")
                        .to("1.34.4")
                        .apiServer(Map.of("enable-admission-plugins", "NodeRestriction"), "")
                        .wants(Defaults.of(Features.class).toBuilder()
                                .eventRateLimit(limit)
                                .staticAuditLog(featured.features().staticAuditLog())
                                .build())
                        .brings(NamedFiles.pack(Map.of(NamedFile.EVENT_RATE_LIMIT, "limits")))
                        .wanted());
    }

    private static List<String> files(Feature feature, ClusterView view) {
        return feature.onHosts().stream()
                .flatMap(placed -> view.hosts().stream().flatMap(host -> placed.step().needed(view, host).stream()))
                .flatMap(step -> step.differences().stream())
                .map(Difference::path)
                .filter(path -> path.startsWith("/"))
                .distinct()
                .toList();
    }

    private static String table() {
        return """
                # Features

                The features that a manifest can configure, in the order in which they are applied. `FeaturesTest`
                generates this page from [`FeatureIndex`](../../steps/src/main/java/dev/kubeone/steps/index/FeatureIndex.java). See
                [architecture](../design/architecture.md) for the design.

                | Feature | Provides | Host steps | Cluster steps | Drift reported as |
                |---|---|---|---|---|
                """ + FeatureIndex.ALL.stream().map(FeaturesTest::row).collect(Collectors.joining("\n")) + "\n";
    }

    private static String row(Feature feature) {
        var onHosts = feature.onHosts().stream()
                .map(placed -> placed.step().title() + " (`" + placed.phase() + "`)")
                .collect(Collectors.joining(", "));
        var onCluster = feature.onCluster().stream().map(step -> step.title()).collect(Collectors.joining(", "));
        return Stream.of("**" + feature.name() + "**", feature.gives(), onHosts, onCluster, "`" + feature.drift() + "`")
                .collect(Collectors.joining(" | ", "| ", " |"));
    }
}
