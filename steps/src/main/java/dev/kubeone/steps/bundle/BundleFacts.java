package dev.kubeone.steps.bundle;

import dev.kubeone.manifests.bundle.BundleContents;
import dev.kubeone.model.manifest.ImageNames;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What is read about a bundle immediately before planning. If the bundle is usable, the view also has its {@link BundleContents}.
 *
 * @param problem why the manifest's bundle is unusable
 * @param stocks by host
 * @param unknown by host, why its stock could not be read
 */
public record BundleFacts(
        Optional<Problem> problem, NeededImages needed, Map<String, HostStock> stocks, Map<String, Problem> unknown) {
    static final NeededImages NO_IMAGES = new NeededImages(List.of(), List.of());

    /** Returns a view in which the hosts also need those of the images that the bundle has. */
    public static ClusterView needing(ClusterView view, Set<String> images) {
        return view.inspected(BundleContents.class)
                .map(contents -> {
                    var facts = view.inspected(BundleFacts.class).orElseThrow();
                    var bundled = images.stream()
                            .map(ImageNames::fullName)
                            .filter(name -> contents.image(name).isPresent());
                    return view.inspecting(
                            new BundleFacts(facts.problem, facts.needed.and(bundled), facts.stocks, facts.unknown));
                })
                .orElse(view);
    }

    static Optional<HostStock> stock(ClusterView view, HostView host) {
        return view.inspected(BundleFacts.class).map(facts -> facts.stocks.get(host.name()));
    }
}
