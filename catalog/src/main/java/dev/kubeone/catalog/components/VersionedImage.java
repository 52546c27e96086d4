package dev.kubeone.catalog.components;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.catalog.objects.Images;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * A component image that can vary by Kubernetes release.
 *
 * @param byRelease images keyed by the first Kubernetes minor version that they apply to; 0 applies to all
 */
public record VersionedImage(NavigableMap<Integer, String> byRelease) {
    /** Parses a string, or an object keyed by release: {@code {"1.33": …, "1.35": …}}. */
    @JsonCreator
    static VersionedImage read(JsonNode written) {
        var images = new TreeMap<Integer, String>();
        if (written.isTextual()) {
            images.put(0, written.asText());
        }
        written.properties()
                .forEach(
                        each -> images.put(minor(each.getKey()), each.getValue().asText()));
        return new VersionedImage(images);
    }

    /** Returns the image for the latest release that is not newer than the given version. */
    public String of(String kubernetes, String registry) {
        var image = byRelease.floorEntry(minor(kubernetes));
        return Images.in(registry, (image == null ? byRelease.firstEntry() : image).getValue());
    }

    private static int minor(String version) {
        return Integer.parseInt(version.split("\\.")[1]);
    }
}
