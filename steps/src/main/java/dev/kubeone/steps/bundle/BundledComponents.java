package dev.kubeone.steps.bundle;

import dev.kubeone.catalog.components.Component;
import dev.kubeone.manifests.bundle.BundleContents;
import dev.kubeone.model.components.WantedComponents;
import dev.kubeone.model.manifest.ImageNames;
import dev.kubeone.steps.endpoint.PreviousEndpoints;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HeldComponents;
import dev.kubeone.steps.plan.Problem;
import dev.kubeone.steps.services.ConfigureKubeProxy;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the versions of the built-in components with a bundle, which another release may have created. */
public record BundledComponents(ClusterView view, BundleContents contents) {

    /**
     * A running cluster keeps the components that it has from the bundle in another version, so that it can still be repaired.
     *
     * @param onHosts the images that the hosts have from bundles
     */
    HeldComponents held(Set<String> onHosts) {
        var api = view.facts().api();
        return new HeldComponents(WantedComponents.of(view.manifest()).stream()
                .filter(any -> view.toInitialise().isEmpty() && !changesTheirSettings())
                .filter(component -> !api.reachable() || api.components().contains(component.name()))
                .filter(component -> lacking(component).stream().noneMatch(onHosts::contains))
                .filter(component -> lacking(component).stream().anyMatch(image -> hasOtherVersion(onHosts, image)))
                .collect(Collectors.toMap(
                        Component::name,
                        component -> new Problem(
                                component.name() + " is not updated, because the bundle lacks "
                                        + String.join(", ", lacking(component)),
                                "update it, after you " + BundleGuards.CREATE))));
    }

    /** Returns the components whose bundled version is not the one in a backup that uses these images. */
    public Stream<String> otherThan(Set<String> restored) {
        var absent = restored.stream()
                .map(ImageNames::fullName)
                .filter(image -> contents.image(image).isEmpty())
                .map(BundledComponents::repository)
                .toList();
        return WantedComponents.of(view.manifest()).stream()
                .filter(component -> lacking(component).isEmpty())
                .filter(component -> NeededImages.of(component, view.manifest())
                        .map(BundledComponents::repository)
                        .anyMatch(absent::contains))
                .map(Component::name);
    }

    /** Components must follow the release, the endpoint, the pod subnet and kube-proxy's mode. */
    private boolean changesTheirSettings() {
        var api = view.facts().api();
        var network = view.manifest().clusterNetwork();
        return (api.reachable() && !api.version().equals(view.version()))
                || !PreviousEndpoints.of(view).isEmpty()
                || !api.driftOf(ConfigureKubeProxy.NAME).isEmpty()
                || view.controlPlanes().stream()
                        .anyMatch(
                                host -> network.growsFrom(host.facts().cluster().podSubnet()));
    }

    private List<String> lacking(Component component) {
        return NeededImages.of(component, view.manifest())
                .filter(image -> contents.image(image).isEmpty())
                .toList();
    }

    private boolean hasOtherVersion(Set<String> onHosts, String image) {
        return onHosts.stream()
                .anyMatch(other -> repository(other).equals(repository(image))
                        && contents.image(other).isPresent());
    }

    private static String repository(String image) {
        return image.replaceFirst("(:[^/:@]*)?(@.*)?$", "");
    }
}
