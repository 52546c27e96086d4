package dev.kubeone.client.dialogue;

import dev.kubeone.manifests.images.ClusterImage;
import dev.kubeone.manifests.images.ClusterImage.Part;
import dev.kubeone.manifests.images.ClusterImages;
import java.util.List;
import java.util.function.Predicate;

/** Lists the images of a cluster. */
public final class ImagesDialogue {
    private final Screen screen;

    private final Predicate<String> wanted;

    /** @param wanted selects images by their reference */
    public ImagesDialogue(Screen screen, Predicate<String> wanted) {
        this.wanted = wanted;
        this.screen = screen;
    }

    /** Selects the images to list. */
    public enum Filter {
        none,
        base,
        optional;

        /** Returns whether images of this part are included. */
        public boolean takes(Part part) {
            return this == none || name().equals(part.name());
        }
    }

    public int run(List<ClusterImage> images, String version, Filter filter, List<String> warnings) {
        var err = screen.around().err();
        warnings.forEach(warning -> err.println("warning: " + warning));
        ClusterImages.unknownTagsWarning(version).ifPresent(warning -> err.println("warning: " + warning));
        var listed = images.stream()
                .filter(image -> filter.takes(image.part()) && wanted.test(image.image()))
                .toList();
        screen.answer(listed, listed.stream().map(ClusterImage::image).toList());
        return 0;
    }
}
