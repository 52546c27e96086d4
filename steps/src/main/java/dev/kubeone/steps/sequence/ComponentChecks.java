package dev.kubeone.steps.sequence;

import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.Subject;
import dev.kubeone.steps.addons.ObjectSet;
import dev.kubeone.steps.planning.ClusterView;
import dev.kubeone.steps.planning.HostView;
import dev.kubeone.steps.work.ApplyAddons;
import dev.kubeone.steps.work.CheckNetworkPolicy;
import dev.kubeone.steps.work.CheckReadiness;
import java.util.List;
import java.util.Optional;

/** The gates that follow deployed components. They come last, because pods may need the nodes that a run adds. */
final class ComponentChecks {
    private static final String ADDONS = ApplyAddons.beforeReleases().name();

    private final CheckReadiness readiness;
    private final CheckNetworkPolicy policy;

    ComponentChecks(OwnSteps own) {
        readiness = own.add(new CheckReadiness());
        policy = own.add(new CheckNetworkPolicy());
    }

    /** For an install, which may finish what an earlier one deployed. */
    Optional<PlannedStep> all(ClusterView view) {
        return readiness.needed(view);
    }

    /**
     * Checks what the outline deploys so far. A component that it does not touch does not fail the run.
     *
     * @param joined hosts that the outline adds to the cluster
     */
    void deployed(ClusterView view, OutlineBuilder outline, List<HostView> joined) {
        var network = CheckNetworkPolicy.enforcer(view);
        var everywhere = network.filter(set -> deploys(outline, set)).isPresent();
        outline.stage("Check the deployed components")
                .lane("cluster")
                .planned(readiness.planned(
                        view, set -> deploys(outline, set) || (!joined.isEmpty() && network.equals(Optional.of(set)))))
                .end()
                .end();
        policies(
                outline,
                view.hosts().stream()
                        .filter(host -> joined.stream()
                                        .anyMatch(other -> other.name().equals(host.name()))
                                || (everywhere && host.ready() && host.facts().reachable()))
                        .toList());
    }

    void policies(OutlineBuilder outline, List<HostView> hosts) {
        outline.stage("Check network policies").eachHost(hosts, List.of(policy)).end();
    }

    private static boolean deploys(OutlineBuilder outline, ObjectSet set) {
        return outline.steps()
                .anyMatch(step ->
                        set.own() ? step.name().equals(ADDONS) : step.subject().equals(Subject.component(set.name())));
    }
}
