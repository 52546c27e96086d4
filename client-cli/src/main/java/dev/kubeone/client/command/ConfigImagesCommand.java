package dev.kubeone.client.command;

import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.client.compat.KubeOneImages;
import dev.kubeone.manifests.images.ClusterImage;
import dev.kubeone.manifests.images.ClusterImage.Part;
import dev.kubeone.manifests.images.ClusterImages;
import dev.kubeone.manifests.loading.ManifestImages;
import java.nio.file.Files;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "images",
        description = "Inspect the container images that a cluster uses.",
        footer = {"", "Example:", "  kubeone-client config images list -m kubeone.yaml --filter base"})
final class ConfigImagesCommand extends GroupCommand {

    @Command(
            name = "list",
            description = {
                "List the images required by a manifest or Kubernetes version.",
                "Prints one image per line, using registryConfiguration.overwriteRegistry if set. Addon "
                        + "images are listed as written. If the etcd, CoreDNS and pause tags of a patch version are "
                        + "unknown, uses the nearest known version and prints a warning. Does not contact any host or "
                        + "registry."
            },
            footer = {"", "Example:", "  kubeone-client config images list -m kubeone.yaml --filter base"})
    int list(
            @Mixin ManifestOption manifest,
            @Option(
                            names = {"-k", "--kubernetes-version"},
                            defaultValue = "",
                            paramLabel = "VERSION",
                            description = "List images for this Kubernetes version instead of a manifest.")
                    String version,
            @Option(
                            names = "--filter",
                            defaultValue = "none",
                            paramLabel = "PART",
                            description =
                                    "Image filter: none (all images), base (Kubernetes and the sandbox image), or optional "
                                            + "(enabled components and addons). Default: ${DEFAULT-VALUE}.")
                    Filter filter,
            @Option(
                            names = {"-a", "--all"},
                            description = "List the images of all components and supported versions.")
                    boolean all,
            @Mixin ProviderOption providers,
            @Mixin OutputOption output) {
        var wanted = providers.keeps();
        var listed = images(manifest, version, all).stream()
                .filter(image -> filter.takes(image.part()) && wanted.test(image.image()))
                .toList();
        return output.answer(listed, listed.stream().map(ClusterImage::image).toList());
    }

    private List<ClusterImage> images(ManifestOption manifest, String version, boolean all) {
        var named = manifest.given();
        var standard = KubernetesReleases.bundled().defaultVersion();
        if (all) {
            ClusterImages.unknownTagsWarning(standard).ifPresent(this::warn);
            return ofAllVersions();
        }
        // Without a manifest, KubeOne lists the images of its default version.
        var absent =
                isKubeOne() && !named && !Files.exists(console().directory().resolve(manifest.file()));
        if (version.isEmpty() && !absent) {
            var file = manifest.readWithoutHosts();
            var wanted = file.manifest().versions().kubernetes();
            file.warnings().forEach(this::warn);
            ClusterImages.unknownTagsWarning(wanted).ifPresent(this::warn);
            return classified(ManifestImages.of(file), wanted);
        }
        if (named) {
            throw invalid("--kubernetes-version cannot be combined with --manifest or --tfjson");
        }
        var wanted = version.isEmpty() ? standard : KubeOneImages.version(version);
        try {
            ClusterImages.unknownTagsWarning(wanted).ifPresent(this::warn);
            return classified(ClusterImages.ofVersion(wanted), wanted);
        } catch (IllegalArgumentException unknown) {
            throw invalid("--kubernetes-version:  " + unknown.getMessage(), unknown);
        }
    }

    private List<ClusterImage> ofAllVersions() {
        return KubernetesReleases.bundled().releases().stream()
                .flatMap(release -> classified(ClusterImages.ofVersion(release.newest()), release.newest()).stream())
                .distinct()
                .toList();
    }

    private List<ClusterImage> classified(List<ClusterImage> images, String version) {
        return images.stream()
                .map(each -> isKubeOne() && KubeOneImages.isBase(each.image(), version)
                        ? new ClusterImage(each.image(), ClusterImage.Part.base)
                        : each)
                .toList();
    }

    /** Selects the images to list. */
    enum Filter {
        none,
        base,
        optional;

        /** Returns whether images of this part are included. */
        boolean takes(Part part) {
            return this == none || name().equals(part.name());
        }
    }
}
