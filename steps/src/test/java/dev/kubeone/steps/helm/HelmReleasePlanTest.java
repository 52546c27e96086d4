package dev.kubeone.steps.helm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.helm.HelmTemplates;
import dev.kubeone.manifests.files.NamedFile;
import dev.kubeone.model.facts.ApiFacts;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.facts.Leftover;
import dev.kubeone.model.manifest.Addons;
import dev.kubeone.model.manifest.HelmRelease;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.messages.NamedFiles;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.steps.Example;
import dev.kubeone.steps.addons.AddonsExist;
import dev.kubeone.steps.addons.objects.Components;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.DesiredCluster;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.Test;

class HelmReleasePlanTest {
    private final KubeOneCluster manifest = Example.manifest().toBuilder()
            .helmReleases(List.of(new HelmRelease(
                    "demo",
                    "",
                    "https://charts.example.com",
                    "1.0.0",
                    "demo",
                    "shop",
                    false,
                    false,
                    "5m",
                    List.of(),
                    null)))
            .build();

    /** The digest is stored in clusters, so changing how it is computed would upgrade every release. */
    @Test
    void aReleaseWithTheDigestOfEarlierVersionsIsUpToDateWhateverMayMoveToIt() {
        var api = ApiFacts.NONE.toBuilder()
                .releases(Map.of("shop/demo", "b5cb3a46f79ff80ace7f5f9106c3f7c7867fc4f6"))
                .leftovers(List.of(new Leftover("web", "Deployment/shop/web", Leftover.Fate.DELETED, "")))
                .helmOwned(List.of("ConfigMap/shop/settings"))
                .build();

        assertThat(new ApplyHelmRelease().all(view(manifest, api))).isEmpty();
    }

    @Test
    void aBuiltInComponentCannotDependOnARelease() {
        var addon = new Addons.Addon("etcd-defrag", Map.of(), false, false, List.of("demo"));
        var dependent = manifest.toBuilder()
                .addons(new Addons(true, Map.of(), "", List.of(addon), List.of()))
                .build();

        assertThat(new AddonsExist().blockers(view(dependent, ApiFacts.NONE)))
                .singleElement()
                .asString()
                .contains("addon etcd-defrag has dependsOn");
    }

    @Test
    void aLocalChartMustContainItsDependencies() throws IOException {
        var local = manifest.toBuilder()
                .helmReleases(List.of(
                        new HelmRelease("./demo", "", "", "", "demo", "shop", false, false, "5m", List.of(), null)))
                .build();
        var chart = packed(Map.of(
                "demo/Chart.yaml",
                        bytes("{name: demo, dependencies: [{name: db, alias: main}, {name: cache}, {name: queue}]}"),
                "demo/charts/renamed/Chart.yaml", bytes("name: cache"),
                "demo/charts/db-1.0.0.tgz", packed(Map.of("db/Chart.yaml", bytes("name: db")))));
        var files = FileBundle.EMPTY.with(NamedFiles.pack(Map.of(
                NamedFile.helmChart(0),
                "data:application/gzip;base64," + Base64.getEncoder().encodeToString(chart))));
        var view = ClusterView.of(
                new DesiredCluster(local, new Components(new HelmTemplates()), files, RunOptions.NONE),
                Example.facts(local, host -> host),
                OsCatalog.shipped());

        assertThat(new ChartsCanBeFetched().blockers(view))
                .singleElement()
                .asString()
                .contains("./demo lacks its dependencies in charts/: queue", "helm dependency build");
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] packed(Map<String, byte[]> files) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var tar = new TarArchiveOutputStream(new GZIPOutputStream(bytes))) {
            for (var file : files.entrySet()) {
                var entry = new TarArchiveEntry(file.getKey());
                entry.setSize(file.getValue().length);
                tar.putArchiveEntry(entry);
                tar.write(file.getValue());
                tar.closeArchiveEntry();
            }
        }
        return bytes.toByteArray();
    }

    private static ClusterView view(KubeOneCluster wanted, ApiFacts api) {
        return Example.wanted(
                wanted, new ClusterFacts(Example.facts(wanted, host -> host).hosts(), api, FormerHosts.NONE));
    }
}
