package dev.kubeone.manifests.images;

import dev.kubeone.manifests.images.ClusterImage.Part;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An image to copy to a private registry.
 *
 * @param from the source reference
 * @param to the reference that the cluster pulls when the manifest specifies the registry
 */
public record ImageCopy(String from, String to, Part part) {

    /** Pairs two lists of the same images, omitting images whose reference is identical in both. */
    public static Stream<ImageCopy> between(List<ClusterImage> from, List<ClusterImage> to) {
        return IntStream.range(0, from.size())
                .mapToObj(each -> new ImageCopy(
                        from.get(each).image(),
                        to.get(each).image(),
                        from.get(each).part()))
                .filter(copy -> !copy.from().equals(copy.to()));
    }
}
