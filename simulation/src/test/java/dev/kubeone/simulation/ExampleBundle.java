package dev.kubeone.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kubeone.manifests.bundle.BlobDirectory;
import dev.kubeone.manifests.bundle.BundleContents;
import dev.kubeone.manifests.bundle.BundleLayout;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.PackageSources;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.bundle.NeededImages;
import dev.kubeone.steps.runtime.ContainerdVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Bundles whose packages and images are a few bytes each. */
public final class ExampleBundle {
    private ExampleBundle() {}

    /** Writes a bundle with what the manifest needs, also on its way from the old release. */
    public static KubeOneCluster bundled(KubeOneCluster manifest, String old, String system, Path folder)
            throws IOException {
        return bundled(manifest, old, system, folder, UnaryOperator.identity());
    }

    /** @param instead returns the image that the bundle has in place of a needed one */
    static KubeOneCluster bundled(
            KubeOneCluster manifest, String old, String system, Path folder, UnaryOperator<String> instead)
            throws IOException {
        var blobs = new BlobDirectory(Files.createDirectories(folder.resolve("blobs")));
        var desired = new StepHarness(folder.resolve("hosts"))
                .view(RunKind.INSTALL, manifest, RunOptions.NONE)
                .desired();
        var versions =
                Stream.of(old, manifest.versions().kubernetes()).distinct().toList();
        var names = new TreeSet<>(
                NeededImages.of(desired, release -> Optional.empty()).names());
        names.addAll(NeededImages.ofRelease(manifest, old));
        var images = new ArrayList<BundleContents.Image>();
        for (var image : names.stream().map(instead).distinct().toList()) {
            var blob = blobs.add(image.getBytes(UTF_8));
            images.add(new BundleContents.Image(image, "manifest", blob, Map.of("amd64", List.of(blob))));
        }
        var items = new ArrayList<BundleContents.Item>();
        for (var version : Stream.concat(versions.stream(), Stream.of(ContainerdVersion.ofNewClusters() + ".1"))
                .toList()) {
            var kind = versions.contains(version) ? BundleContents.Kind.kubernetes : BundleContents.Kind.containerd;
            var file = kind + "_" + version + ".deb";
            items.add(new BundleContents.Item(
                    kind, file, system, "amd64", version, blobs.add((system + file).getBytes(UTF_8)), List.of()));
        }
        var file = folder.resolve("demo.bundle");
        var digest = BundleLayout.write(
                new BundleContents(versions, List.of(system), List.of("amd64"), images, items), blobs, file);
        var bundle = new PackageSources.Bundle(
                file.toString(), digest, List.of(system), List.of("amd64"), List.of(), Map.of());
        return manifest.toBuilder()
                .packageSources(manifest.packageSources().with(bundle))
                .build();
    }
}
