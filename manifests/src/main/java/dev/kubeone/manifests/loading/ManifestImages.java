package dev.kubeone.manifests.loading;

import dev.kubeone.catalog.objects.Images;
import dev.kubeone.manifests.images.ClusterImage;
import dev.kubeone.manifests.images.ClusterImage.Part;
import dev.kubeone.manifests.images.ClusterImages;
import dev.kubeone.manifests.images.ImageCopy;
import dev.kubeone.model.manifest.RegistryConfiguration;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Lists the images of a cluster, including those referenced by its addons. */
public final class ManifestImages {
    private ManifestImages() {}

    public static List<ClusterImage> of(ManifestFile file) {
        var registry = file.manifest().registryConfiguration().overwriteRegistry();
        return Stream.concat(ClusterImages.of(file.manifest()).stream(), addons(file, registry).stream())
                .distinct()
                .toList();
    }

    /** Returns the copies needed before the manifest can use the given registry, including addon images. */
    public static List<ImageCopy> copies(ManifestFile file, String registry) {
        return Stream.concat(
                        ClusterImages.copies(file.manifest(), registry).stream(),
                        copies(addons(file, ""), addons(file, registry), registry))
                .distinct()
                .toList();
    }

    /** If a template selects other images for another registry, the lists cannot be matched by position. */
    private static Stream<ImageCopy> copies(List<ClusterImage> from, List<ClusterImage> to, String registry) {
        return from.size() == to.size()
                ? ImageCopy.between(from, to)
                : from.stream()
                        .map(image -> new ImageCopy(image.image(), Images.in(registry, image.image()), image.part()))
                        .filter(copy -> to.contains(new ClusterImage(copy.to(), copy.part())));
    }

    /** Lists addon images as written, because hard-coded registries are not rewritten when addons are applied. */
    private static List<ClusterImage> addons(ManifestFile file, String registry) {
        var addons = file.manifest().addons();
        if (addons == null || !addons.enable() || addons.path().isEmpty()) {
            return List.of();
        }
        var manifest = file.manifest().toBuilder()
                .registryConfiguration(new RegistryConfiguration(registry, false))
                .build();
        return new AddonTemplates(manifest, AddonFiles.texts(Path.of(addons.path())), Map.of())
                .files().values().stream()
                        .flatMap(checked -> TemplateText.images(checked.outline()))
                        .map(image -> new ClusterImage(image, Part.optional))
                        .toList();
    }
}
