package dev.kubeone.steps.bundle;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.catalog.components.Component;
import dev.kubeone.catalog.objects.KubeObject;
import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.manifests.images.ClusterImage;
import dev.kubeone.manifests.images.ClusterImages;
import dev.kubeone.model.components.WantedComponents;
import dev.kubeone.model.manifest.HelmRelease;
import dev.kubeone.model.manifest.ImageNames;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.Versions;
import dev.kubeone.steps.helm.ReleaseCharts;
import dev.kubeone.steps.plan.DesiredCluster;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The images that a manifest needs. Creating a bundle and planning a run both use this list.
 *
 * @param names as containerd stores them, sorted
 * @param alwaysPulled the objects with a container that the kubelet would pull although it has the image
 */
public record NeededImages(List<String> names, List<String> alwaysPulled) {
    private static final Set<String> CONTAINERS = Set.of("containers", "initContainers");
    private static final Set<String> OF_CONTROL_PLANES =
            Set.of("kube-apiserver", "kube-controller-manager", "kube-scheduler", "etcd");

    /** @param charts see {@link ReleaseCharts#objects} */
    public static NeededImages of(DesiredCluster desired, Function<HelmRelease, Optional<byte[]>> charts) {
        return of(desired, charts, Set.of());
    }

    /** @param held the built-in components to leave out */
    static NeededImages of(DesiredCluster desired, Function<HelmRelease, Optional<byte[]>> charts, Set<String> held) {
        var manifest = desired.manifest();
        var names = new TreeSet<>(ofRelease(manifest, manifest.versions().kubernetes()));
        ClusterImages.of(manifest).forEach(image -> names.add(ImageNames.fullName(image.image())));
        WantedComponents.of(manifest).stream()
                .filter(component -> held.contains(component.name()))
                .flatMap(component -> of(component, manifest))
                .forEach(names::remove);
        Stream.ofNullable(manifest.packageSources().bundle())
                .flatMap(bundle -> bundle.images().stream())
                .forEach(image -> names.add(ImageNames.fullName(image)));
        var always = new TreeSet<String>();
        var components = desired.components().of(manifest, desired.files()).stream()
                .filter(set -> set.own() || !held.contains(set.name()))
                .flatMap(set -> set.objects().stream())
                .map(KubeObject::tree);
        Stream.concat(components, ReleaseCharts.objects(desired, charts).stream())
                .filter(object -> !object.path("kind").asText().equals("CustomResourceDefinition"))
                .forEach(object -> collect(
                        object,
                        false,
                        names,
                        () -> always.add(object.path("kind").asText() + " "
                                + object.at("/metadata/name").asText())));
        return new NeededImages(List.copyOf(names), List.copyOf(always));
    }

    static Stream<String> of(Component component, KubeOneCluster manifest) {
        var registry = manifest.registryConfiguration().overwriteRegistry();
        return component.images(manifest.versions().kubernetes(), registry).values().stream()
                .map(ImageNames::fullName);
    }

    /** Returns the images of Kubernetes itself, which are all that an upgrade needs of a release that it passes through. */
    public static List<String> ofRelease(KubeOneCluster manifest, String version) {
        var base = ClusterImages.of(
                        manifest.toBuilder().versions(new Versions(version)).build())
                .stream()
                .filter(image -> image.part() == ClusterImage.Part.base)
                .map(ClusterImage::image)
                .toList();
        var repository = manifest.features().coreDNS().imageRepository();
        var dns = base.stream()
                .filter(image -> !repository.isEmpty()
                        && !repository.equals(KubernetesReleases.REGISTRY)
                        && ImageNames.name(image).equals("coredns"))
                .map(image -> repository + image.substring(image.lastIndexOf('/')));
        return Stream.concat(base.stream(), dns).map(ImageNames::fullName).toList();
    }

    /** Adds the images of other workloads. Kubernetes itself runs those of the manifest's release. */
    NeededImages and(Stream<String> used) {
        var others = used.filter(image -> !OF_CONTROL_PLANES.contains(ImageNames.name(image)))
                .filter(image -> !Set.of("kube-proxy", "coredns").contains(ImageNames.name(image)));
        return new NeededImages(
                Stream.concat(names.stream(), others).distinct().sorted().toList(), alwaysPulled);
    }

    static boolean onlyOnControlPlanes(KubeOneCluster manifest, String version, String image) {
        return OF_CONTROL_PLANES.contains(ImageNames.name(image))
                && ofRelease(manifest, version).contains(image);
    }

    private static void collect(JsonNode tree, boolean container, Set<String> names, Runnable alwaysPulled) {
        var image = tree.path("image").isTextual() ? tree.path("image").asText() : "";
        // Outside a container, a field named "image" can also name a disk image or a part of a reference.
        if (container ? !image.isEmpty() : ImageNames.isQualified(image)) {
            names.add(ImageNames.fullName(image));
            var policy = tree.path("imagePullPolicy").asText("");
            if (policy.equals("Always")
                    || (container
                            && policy.isEmpty()
                            && ImageNames.fullName(image).endsWith(":latest"))) {
                alwaysPulled.run();
            }
        }
        if (tree.isArray()) {
            tree.forEach(element -> collect(element, container, names, alwaysPulled));
        }
        tree.forEachEntry((field, child) -> collect(child, CONTAINERS.contains(field), names, alwaysPulled));
    }
}
