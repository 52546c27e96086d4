package dev.kubeone.client.compat;

import dev.kubeone.catalog.components.ComponentCatalog;
import dev.kubeone.catalog.releases.KubernetesRelease;
import dev.kubeone.catalog.releases.KubernetesReleases;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** KubeOne's conventions for selecting images. */
public final class KubeOneImages {
    private static final KubernetesReleases RELEASES = KubernetesReleases.bundled();

    /** The components that a manifest gets by default. KubeOne counts their images as base images. */
    private static final Set<String> BASE =
            Set.of("canal", "nodelocaldns", "metrics-server", "machine-controller", "operating-system-manager");

    private KubeOneImages() {}

    /** Whether an image, in any registry, belongs to a default component. */
    public static boolean isBase(String image, String version) {
        return ComponentCatalog.bundled().components().stream()
                .filter(component -> BASE.contains(component.name()))
                .flatMap(component -> component.images(version, "").values().stream())
                .anyMatch(base -> image.endsWith(base.substring(base.lastIndexOf('/'))));
    }

    /** Removes a leading v, and completes a minor version such as 1.34 with its newest known patch version. */
    public static String version(String given) {
        var plain = given.strip().replaceFirst("^v", "");
        return RELEASES.of(plain + ".0").map(KubernetesRelease::newest).orElse(plain);
    }

    /** Returns every known patch version of every supported release. */
    public static List<String> allVersions() {
        return RELEASES.releases().stream().flatMap(KubeOneImages::patches).toList();
    }

    private static Stream<String> patches(KubernetesRelease release) {
        var newest = Integer.parseInt(release.newest().substring(release.minor().length() + 1));
        return IntStream.rangeClosed(0, newest).mapToObj(patch -> release.minor() + "." + patch);
    }
}
