package dev.kubeone.steps.bundle;

import dev.kubeone.catalog.os.BundleSystem;
import dev.kubeone.manifests.bundle.BundleContents;
import dev.kubeone.manifests.bundle.BundleContents.Image;
import dev.kubeone.manifests.bundle.BundleContents.Item;
import dev.kubeone.manifests.bundle.BundleContents.Kind;
import dev.kubeone.steps.os.HostPrograms;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.versions.UpgradePath;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The part of the bundle that one host needs for a run, which includes all releases of an upgrade. */
record HostShare(ClusterView view, HostView host, BundleContents contents) {

    /** Returns empty without a usable bundle. */
    static Optional<HostShare> of(ClusterView view, HostView host) {
        return view.inspected(BundleContents.class)
                .filter(any -> host.observed() && host.supported())
                .map(contents -> new HostShare(view, host, contents));
    }

    /** Returns the name of the host's system, or "" if bundles have no packages for it. */
    String system() {
        var os = host.facts().os();
        return BundleSystem.of(os.id(), os.codename(), os.versionId())
                .map(BundleSystem::name)
                .orElse("");
    }

    String architecture() {
        return host.facts().machine().architecture();
    }

    /** A host that joins gets only the last release. */
    private List<UpgradePath.Hop> hops() {
        return host.member() ? UpgradePath.of(view).hops() : List.of(new UpgradePath.Hop(view.version(), true));
    }

    List<Item> packages() {
        var versions = hops().stream()
                .filter(hop -> host.controlPlane() || hop.movesKubelets())
                .map(UpgradePath.Hop::version)
                .toList();
        return ofSystem()
                .filter(item -> item.kind() != Kind.kubernetes || versions.contains(item.version()))
                .toList();
    }

    /** The packages that it keeps after the run. */
    List<Item> lastingPackages() {
        return ofSystem()
                .filter(item -> item.kind() != Kind.kubernetes || item.version().equals(view.version()))
                .toList();
    }

    private Stream<Item> ofSystem() {
        return contents.items().stream()
                .filter(item -> item.system().equals(system())
                        && item.kind() != Kind.chart
                        && item.architecture().equals(architecture()));
    }

    List<Image> images() {
        var passed = hops().stream()
                .map(UpgradePath.Hop::version)
                .flatMap(version -> images(version, NeededImages.ofRelease(view.manifest(), version)));
        return Stream.concat(passed, lastingImages().stream()).distinct().toList();
    }

    List<Image> lastingImages() {
        return images(
                        view.version(),
                        view.inspected(BundleFacts.class).orElseThrow().needed().names())
                .toList();
    }

    /** An image that has no variant for the host's architecture cannot run there. */
    private Stream<Image> images(String version, List<String> names) {
        return names.stream()
                .filter(name ->
                        host.controlPlane() || !NeededImages.onlyOnControlPlanes(view.manifest(), version, name))
                .flatMap(name -> contents.image(name).stream())
                .filter(image -> !image.on(architecture()).isEmpty());
    }

    /** Returns the names of the distribution's packages that the run needs on the host, whether they are installed or not. */
    List<String> distributionPackages() {
        var names = new TreeSet<>(HostPrograms.toInstall(host).values());
        if (!host.member() || !host.facts().software().kubelet().equals(view.version())) {
            packages().forEach(item -> names.addAll(item.requires()));
        }
        if (host.controlPlane() && view.manifest().apiEndpoint().builtIn()) {
            names.addAll(List.of("haproxy", "keepalived"));
        }
        host.family().packages().ifPresent(manager -> names.addAll(manager.plugins()));
        return List.copyOf(names);
    }

    /** Whether the bundle has one of the alternatives. A package with a longer name, such as iptables-nft, may provide it. */
    boolean supplies(String requirement) {
        return Stream.of(requirement.split("\\|", -1))
                .anyMatch(name -> ofSystem()
                        .anyMatch(item -> item.kind() == Kind.distribution
                                && item.name().matches(Pattern.quote(name) + "[_-].*")));
    }
}
