package dev.kubeone.activities.bundle;

import dev.kubeone.activities.charts.Charts;
import dev.kubeone.catalog.os.BundleSystem;
import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.catalog.releases.KubernetesVersion;
import dev.kubeone.helm.HelmChart;
import dev.kubeone.hosts.Secret;
import dev.kubeone.manifests.bundle.BundleContents;
import dev.kubeone.manifests.bundle.BundleContents.Item;
import dev.kubeone.manifests.bundle.BundleOrder;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.HelmRelease;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.steps.addons.objects.Components;
import dev.kubeone.steps.bundle.BundleGuards;
import dev.kubeone.steps.bundle.NeededImages;
import dev.kubeone.steps.helm.ReleaseCharts;
import dev.kubeone.steps.plan.DesiredCluster;
import dev.kubeone.steps.secrets.SealedValues;
import dev.kubeone.steps.secrets.Secrets;
import dev.kubeone.steps.versions.UpgradePath;
import dev.kubeone.transfer.http.Http;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Carries out a {@link BundleOrder}. */
public record BundlePreparation(
        BundleOrder order, Components components, Http http, Secrets secrets, Consumer<String> progress) {

    /** Opens the inline secrets of an order. Nothing that is planned with them is stored, so they need no digest. */
    public static final SealedValues WRAPPED = new SealedValues() {
        @Override
        public Secret open(String reference) {
            return new Secret(BundleOrder.unwrapped(reference));
        }

        @Override
        public String code(String text) {
            return "";
        }
    };

    /** @throws OperatorException if a source fails, or the manifest cannot be rendered */
    public BundleOrder.Answer answer() throws IOException {
        var versions = versions();
        var items = new ArrayList<Item>();
        var charts = new HashMap<String, byte[]>();
        for (var release : order.manifest().helmReleases()) {
            var name = BundleContents.chartName(release);
            if (!release.besideManifest() && !charts.containsKey(name)) {
                var chart = chart(release);
                charts.put(name, chart);
                items.add(new Item(
                        BundleContents.Kind.chart,
                        name,
                        "",
                        "",
                        "",
                        order.blobs().add(chart),
                        List.of()));
                progress.accept("chart " + name);
            }
        }
        var desired = new DesiredCluster(order.manifest(), components, order.files(), RunOptions.NONE);
        var images = new TreeSet<String>();
        for (var version : versions) {
            var needed = NeededImages.of(
                    desired.to(version), release -> Optional.ofNullable(charts.get(BundleContents.chartName(release))));
            images.addAll(needed.names());
            if (version.equals(order.manifest().versions().kubernetes())) {
                BundleGuards.ofManifest(order.manifest(), needed)
                        .forEach(problem -> progress.accept(
                                "warning: runs will be refused: " + problem.why() + " → " + problem.next()));
            }
        }
        items.addAll(packages(versions));
        return new BundleOrder.Answer(versions, List.copyOf(images), items);
    }

    /** The starting version is included, so that hosts can be repaired and added until the upgrade. */
    private List<String> versions() {
        var target = KubernetesVersion.parse(order.manifest().versions().kubernetes())
                .orElseThrow();
        var from = order.from().isEmpty()
                ? target
                : KubernetesVersion.parse(order.from())
                        .filter(version -> version.compareTo(target) <= 0
                                && KubernetesReleases.bundled()
                                        .of(version.toString())
                                        .isPresent())
                        .orElseThrow(() -> FailureKind.USAGE.error(
                                "create the bundle",
                                "",
                                "--from " + order.from() + " is not a known Kubernetes version up to " + target,
                                "pass the version that the cluster runs, as in kubectl version"));
        var between = IntStream.range(from.minor() + 1, target.minor())
                .boxed()
                .flatMap(minor -> UpgradePath.named(order.manifest(), minor).stream());
        return Stream.of(Stream.of(from), between, Stream.of(target))
                .flatMap(all -> all)
                .map(KubernetesVersion::toString)
                .distinct()
                .toList();
    }

    private byte[] chart(HelmRelease release) {
        if (new Charts(http).of(ReleaseCharts.source(release, secrets)) instanceof HelmChart.Archive archive) {
            return archive.content();
        }
        throw FailureKind.CREDENTIALS.error(
                "download the chart of Helm release " + release.releaseName(),
                "",
                "the registry requires credentials",
                "set auth on the release, or run helm pull and use the file as a local chart");
    }

    private List<Item> packages(List<String> versions) {
        var sources = order.manifest().packageSources();
        var bundle =
                Objects.requireNonNull(sources.bundle(), "the client orders a bundle only for a manifest that has one");
        bundle.packages().keySet().stream()
                .filter(name -> !bundle.systems().contains(name))
                .findFirst()
                .ifPresent(name -> {
                    throw FailureKind.MANIFEST.error(
                            "create the bundle",
                            "",
                            "packageSources.bundle.packages has " + name + ", which is not one of its systems",
                            "add it to packageSources.bundle.systems, or remove it");
                });
        var items = new ArrayList<Item>();
        for (var name : bundle.systems()) {
            for (var architecture : bundle.architectures()) {
                var files = new SystemPackageFiles(
                        http, sources, BundleSystem.parse(name).orElseThrow(), architecture, order.blobs(), progress);
                Optional.ofNullable(bundle.packages().get(name))
                        .map(Path::of)
                        .map(files::distribution)
                        .ifPresent(items::addAll);
                items.addAll(files.containerd());
                versions.forEach(version -> items.addAll(files.kubernetes(version)));
            }
        }
        return items.stream().distinct().toList();
    }
}
