package dev.kubeone.client.manifest;

import dev.kubeone.model.images.ClusterImage;
import dev.kubeone.model.images.ClusterImage.Part;
import dev.kubeone.model.images.ClusterImages;
import dev.kubeone.model.images.ImageCopy;
import java.nio.file.Path;
import java.util.List;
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
                        ImageCopy.between(addons(file, ""), addons(file, registry)))
                .distinct()
                .toList();
    }

    /** Lists addon images as written, because hard-coded registries are not rewritten when addons are applied. */
    private static List<ClusterImage> addons(ManifestFile file, String registry) {
        var addons = file.manifest().addons();
        if (addons == null || !addons.enable() || addons.path().isEmpty()) {
            return List.of();
        }
        return AddonsBundle.images(Path.of(addons.path()), registry).stream()
                .map(image -> new ClusterImage(image, Part.optional))
                .toList();
    }
}
