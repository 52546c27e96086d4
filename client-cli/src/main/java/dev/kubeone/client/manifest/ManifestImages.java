package dev.kubeone.client.manifest;

import dev.kubeone.model.images.ClusterImage;
import dev.kubeone.model.images.ClusterImage.Part;
import dev.kubeone.model.images.ClusterImages;
import dev.kubeone.model.images.ImageCopy;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The images of a cluster, with those that the addons beside its manifest name. */
public final class ManifestImages {
    private ManifestImages() {}

    public static List<ClusterImage> of(ManifestFile file) {
        var registry = file.manifest().registryConfiguration().overwriteRegistry();
        return Stream.concat(ClusterImages.of(file.manifest()).stream(), addons(file, registry).stream())
                .distinct()
                .toList();
    }

    /** What a registry needs so that the manifest can name it, its addons included. */
    public static List<ImageCopy> copies(ManifestFile file, String registry) {
        return Stream.concat(
                        ClusterImages.copies(file.manifest(), registry).stream(),
                        ImageCopy.between(addons(file, ""), addons(file, registry)))
                .distinct()
                .toList();
    }

    /** As they are written: nothing is put in the place of their registries when they are applied either. */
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
