package dev.kubeone.manifests.loading;

import dev.kubeone.catalog.objects.BadManifestException;
import dev.kubeone.catalog.objects.Images;
import dev.kubeone.catalog.objects.Manifests;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Inspects an addon template without rendering it. Only the worker renders templates. */
final class TemplateText {
    private static final Pattern IMAGE =
            Pattern.compile("(?m)(?:^[ -]*|[{,] *)image: *[\"']?([^\\s\"'{},|>]+)[\"']? *(?:$|[,}]| #)");

    private TemplateText() {}

    /** Returns the images in the outline of a template. Images that are computed while rendering are omitted. */
    static Stream<String> images(String outline) {
        try {
            return Images.of(Manifests.parse(outline)).stream().filter(image -> !image.contains("{{"));
        } catch (BadManifestException incomplete) {
            return IMAGE.matcher(outline).results().map(image -> image.group(1));
        }
    }
}
