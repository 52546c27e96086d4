package dev.kubeone.steps.losses;

import dev.kubeone.catalog.components.Component;
import dev.kubeone.model.components.WantedComponents;
import dev.kubeone.model.manifest.ImageNames;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.model.plan.Loss;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.Problem;
import dev.kubeone.steps.runtime.ContainerdVersion;
import dev.kubeone.steps.step.ImageVersions;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Blocks a run that would replace a component of an adopted cluster with an older version, or skip a release of Cilium.
 *
 * @param deploys whether the run changes components; otherwise the guard only warns
 */
public record NewerComponents(boolean deploys) implements Guard {
    @Override
    public List<Blocker> blockers(ClusterView view) {
        return blocks(view)
                ? downgrades(view)
                        .map(problem -> blocker("", problem.why(), problem.next() + "; " + Loss.versions.advice()))
                        .toList()
                : List.of();
    }

    @Override
    public List<String> warnings(ClusterView view) {
        return blocks(view) ? List.of() : downgrades(view).map(Problem::why).toList();
    }

    private boolean blocks(ClusterView view) {
        return deploys && !view.accepts(Loss.versions);
    }

    private static Stream<Problem> downgrades(ClusterView view) {
        return Stream.concat(components(view), containerd(view).stream());
    }

    private static Stream<Problem> components(ClusterView view) {
        var running = view.facts().api().adoptedImages();
        return running.isEmpty()
                ? Stream.of()
                : WantedComponents.of(view.manifest()).stream()
                        .filter(component -> view.components().stream()
                                .anyMatch(set -> !set.own() && set.name().equals(component.name())))
                        .flatMap(component -> component.images(view.version(), "").values().stream()
                                .flatMap(wanted -> replacing(component, wanted, running).stream())
                                .limit(1));
    }

    /** Several workloads can run images of one name, such as the sidecars of storage drivers. The oldest counts. */
    private static Optional<Problem> replacing(Component component, String wanted, List<String> running) {
        var name = ImageNames.name(wanted);
        var images = running.stream()
                .filter(image -> ImageNames.name(image).equals(name))
                .toList();
        var addon = "an addon named " + component.kubeone();
        if (!images.isEmpty() && images.stream().allMatch(image -> ImageVersions.isNewer(image, wanted))) {
            return Optional.of(new Problem(
                    component.name() + " would be downgraded from " + images.get(0) + " to " + wanted,
                    "keep it with " + addon + ", or use a newer release of this tool"));
        }
        return images.stream()
                .filter(image -> name.equals("cilium") && ImageVersions.skipsMinor(image, wanted))
                .findFirst()
                .map(image -> new Problem(
                        "Cilium does not support skipping a minor release, as from " + image + " to " + wanted,
                        "first upgrade it one release at a time, with KubeOne or " + addon));
    }

    /** A version in the manifest is the user's decision. */
    private static Optional<Problem> containerd(ClusterView view) {
        return view.servingHosts().stream()
                .filter(host ->
                        view.manifest().packageSources().containerd().version().isEmpty())
                .filter(host -> host.member()
                        && host.supported()
                        && host.family().packages().isPresent())
                .filter(host -> ImageVersions.isNewer(
                        ":" + host.facts().software().containerd(), ":" + ContainerdVersion.wanted(view, host)))
                .findFirst()
                .map(host -> new Problem(
                        "containerd on " + host.name() + " would be downgraded from "
                                + host.facts().software().containerd() + " to " + ContainerdVersion.wanted(view, host),
                        "set packageSources.containerd.version"));
    }
}
