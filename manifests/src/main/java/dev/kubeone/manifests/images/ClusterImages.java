package dev.kubeone.manifests.images;

import dev.kubeone.catalog.components.Component;
import dev.kubeone.catalog.components.ComponentCatalog;
import dev.kubeone.catalog.releases.KubernetesRelease;
import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.manifests.images.ClusterImage.Part;
import dev.kubeone.model.components.WantedComponents;
import dev.kubeone.model.fields.VersionText;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Lists the images that a cluster requires, without contacting any host. */
public final class ClusterImages {
    private static final KubernetesReleases RELEASES = KubernetesReleases.bundled();
    private static final List<String> OF_KUBERNETES =
            List.of("kube-apiserver", "kube-controller-manager", "kube-scheduler", "kube-proxy");

    private ClusterImages() {}

    /** Returns the images for a validated manifest, excluding those of user-provided addons. */
    public static List<ClusterImage> of(KubeOneCluster cluster) {
        var registry = cluster.registryConfiguration().overwriteRegistry();
        var images = new ArrayList<>(base(cluster.versions().kubernetes(), registry));
        images.add(new ClusterImage(cluster.containerRuntime().containerd().sandboxImage(), Part.base));
        images.addAll(selectedEtcd(cluster, registry));
        WantedComponents.of(cluster).stream()
                .flatMap(component -> images(component, cluster.versions().kubernetes(), registry))
                .forEach(images::add);
        return once(images.stream());
    }

    /**
     * Returns all images that a manifest of this version may need, in their upstream registries.
     *
     * @throws IllegalArgumentException if the version is not supported
     */
    public static List<ClusterImage> ofVersion(String version) {
        return once(Stream.concat(
                base(version, "").stream(),
                ComponentCatalog.bundled().components().stream().flatMap(component -> images(component, version, ""))));
    }

    /**
     * A warning if the catalog lacks the image tags of this patch version, so that the lists use those of another one.
     *
     * @throws IllegalArgumentException if the version is not supported
     */
    public static Optional<String> unknownTagsWarning(String version) {
        var plain = VersionText.trimmed(version);
        return release(version).knowsImageTagsOf(version)
                ? Optional.empty()
                : Optional.of("the etcd, CoreDNS and pause tags of Kubernetes " + plain
                        + " are unknown, so those of the nearest known patch version are used. Compare them with the"
                        + " output of kubeadm " + plain + ": kubeadm config images list --kubernetes-version v"
                        + plain);
    }

    /** Removes duplicates, because a component can use a Kubernetes image. */
    private static List<ClusterImage> once(Stream<ClusterImage> images) {
        var seen = new HashSet<String>();
        return images.filter(image -> seen.add(image.image())).toList();
    }

    /** Returns the images to copy to a registry before the manifest can use it as {@code overwriteRegistry}. */
    public static List<ImageCopy> copies(KubeOneCluster cluster, String registry) {
        return Stream.concat(
                        copies(cluster.versions().kubernetes(), WantedComponents.of(cluster), registry).stream(),
                        ImageCopy.between(selectedEtcd(cluster, ""), selectedEtcd(cluster, registry)))
                .distinct()
                .toList();
    }

    private static List<ClusterImage> selectedEtcd(KubeOneCluster cluster, String registry) {
        var from = registry.isEmpty() ? KubernetesReleases.REGISTRY : registry;
        return cluster
                .controlPlaneComponents()
                .etcd()
                .imageTag(cluster.versions().kubernetes())
                .stream()
                .flatMap(ClusterImages::withEtcdutl)
                .map(tag -> new ClusterImage(from + "/etcd:" + tag, Part.base))
                .toList();
    }

    /**
     * Returns the images to copy to a registry to support any manifest of this version.
     *
     * @throws IllegalArgumentException if the version is not supported
     */
    public static List<ImageCopy> copiesOfVersion(String version, String registry) {
        return copies(version, ComponentCatalog.bundled().components(), registry);
    }

    private static List<ImageCopy> copies(String version, List<Component> components, String registry) {
        return Stream.concat(
                        ImageCopy.between(base(version, ""), base(version, registry)),
                        components.stream()
                                .flatMap(component -> ImageCopy.between(
                                        images(component, version, "").toList(),
                                        images(component, version, registry).toList())))
                .distinct()
                .toList();
    }

    /** The images that kubeadm and backups pull. With a custom registry, kubeadm omits the coredns/ path prefix. */
    private static List<ClusterImage> base(String version, String registry) {
        var plain = VersionText.trimmed(version);
        var tags = release(version).imageTagsOf(version);
        var from = registry.isEmpty() ? KubernetesReleases.REGISTRY : registry;
        var dns = registry.isEmpty() ? "/coredns/coredns:" : "/coredns:";
        return Stream.concat(
                        OF_KUBERNETES.stream().map(name -> from + "/" + name + ":v" + plain),
                        Stream.concat(
                                Stream.of(from + dns + tags.coreDns(), from + "/pause:" + tags.pause()),
                                withEtcdutl(tags.etcd()).map(tag -> from + "/etcd:" + tag)))
                .map(image -> new ClusterImage(image, Part.base))
                .toList();
    }

    /** The first images of etcd 3.6 have no tool that restores snapshots, so snapshot-tool.sh pulls a later one. */
    private static Stream<String> withEtcdutl(String tag) {
        return tag.matches("3\\.6\\.[0-4]-\\d+") ? Stream.of(tag, "3.6.5-0") : Stream.of(tag);
    }

    private static KubernetesRelease release(String version) {
        return RELEASES.of(version)
                .orElseThrow(() -> new IllegalArgumentException("Kubernetes " + version + " is not supported"));
    }

    private static Stream<ClusterImage> images(Component component, String version, String registry) {
        return component.images(version, registry).values().stream()
                .map(image -> new ClusterImage(image, Part.optional));
    }
}
