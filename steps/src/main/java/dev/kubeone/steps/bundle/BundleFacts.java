package dev.kubeone.steps.bundle;

import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.List;
import java.util.Map;
import java.util.Optional;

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

    static Optional<HostStock> stock(ClusterView view, HostView host) {
        return view.inspected(BundleFacts.class).map(facts -> facts.stocks.get(host.name()));
    }
}
