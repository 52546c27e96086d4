package dev.kubeone.manifests.bundle;

import dev.kubeone.model.digest.Sha256;
import dev.kubeone.model.manifest.HelmRelease;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a bundle contains. It is stored in the bundle as JSON, so components can only be added.
 *
 * @param versions of Kubernetes, oldest first
 */
public record BundleContents(
        List<String> versions, List<String> systems, List<String> architectures, List<Image> images, List<Item> items) {

    public BundleContents {
        versions = List.copyOf(versions);
        systems = List.copyOf(systems);
        architectures = List.copyOf(architectures);
        images = List.copyOf(images);
        items = List.copyOf(items);
    }

    /**
     * @param name the full reference, as containerd stores it
     * @param root the index or manifest that the registry has for the name, so that the digest is preserved
     * @param blobs by architecture, everything that a host needs, including the root
     */
    public record Image(String name, String mediaType, Blob root, Map<String, List<Blob>> blobs) {
        public Image {
            blobs = Collections.unmodifiableMap(new TreeMap<>(blobs));
        }

        public List<Blob> on(String architecture) {
            return blobs.getOrDefault(architecture, List.of());
        }

        public List<Blob> all() {
            return blobs.values().stream().flatMap(List::stream).distinct().toList();
        }
    }

    public enum Kind {
        kubernetes,
        containerd,
        distribution,
        chart,
        temporal
    }

    /**
     * A package, a chart, or a release archive of Temporal.
     *
     * @param name the file name, or for a chart its {@link #chartName}
     * @param system like the architecture and the version, "" if it does not depend on one
     * @param requires the names of the distribution's packages that a package needs, with alternatives separated by "|"
     */
    public record Item(
            Kind kind,
            String name,
            String system,
            String architecture,
            String version,
            Blob blob,
            List<String> requires) {
        public Item {
            requires = List.copyOf(requires);
        }
    }

    /** Identifies the chart of a release as the manifest specifies it. The query of a URL may be a secret. */
    public static String chartName(HelmRelease release) {
        return Stream.of(
                        release.repoURL(),
                        release.chartURL().isEmpty() ? release.chart() : release.chartURL(),
                        release.version())
                .filter(part -> !part.isEmpty())
                .map(part -> part.replaceFirst("\\?.*", "?" + Sha256.hex(part).substring(0, 8)))
                .collect(Collectors.joining(" "));
    }

    public Optional<Item> chart(HelmRelease release) {
        return items(Kind.chart)
                .filter(item -> item.name().equals(chartName(release)))
                .findFirst();
    }

    public Optional<Image> image(String name) {
        return images.stream().filter(image -> image.name().equals(name)).findFirst();
    }

    public Stream<Item> items(Kind kind) {
        return items.stream().filter(item -> item.kind() == kind);
    }

    public List<Blob> blobs() {
        return Stream.concat(
                        images.stream().flatMap(image -> image.all().stream()),
                        items.stream().map(Item::blob))
                .distinct()
                .toList();
    }
}
