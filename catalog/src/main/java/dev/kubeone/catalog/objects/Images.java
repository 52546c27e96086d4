package dev.kubeone.catalog.objects;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Finds the images that objects reference. Every string field named {@code image} counts, which covers containers, init
 * containers, sidecars, and custom resources from which controllers create pods.
 */
public final class Images {
    private static final String IMAGE = "image";

    private Images() {}

    /** Returns the distinct images, in object order. */
    public static List<String> of(Collection<KubeObject> objects) {
        var images = new ArrayList<String>();
        objects.stream().filter(Images::mayName).forEach(object -> collect(object.tree(), images));
        return images.stream().distinct().toList();
    }

    /** Replaces the registry of an image. Returns the image unchanged if the registry is "". */
    public static String in(String registry, String image) {
        return registry.isEmpty() ? image : registry + "/" + image.substring(image.indexOf('/') + 1);
    }

    /** A CustomResourceDefinition only describes image fields and references no images. */
    private static boolean mayName(KubeObject object) {
        return !object.kind().equals("CustomResourceDefinition");
    }

    private static void collect(JsonNode tree, List<String> images) {
        if (isNamed(tree)) {
            images.add(tree.get(IMAGE).asText());
        }
        tree.forEach(child -> collect(child, images));
    }

    private static boolean isNamed(JsonNode tree) {
        return tree.isObject()
                && tree.path(IMAGE).isTextual()
                && !tree.path(IMAGE).asText().isEmpty();
    }
}
