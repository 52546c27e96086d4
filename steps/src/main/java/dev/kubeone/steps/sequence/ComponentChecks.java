package dev.kubeone.steps.sequence;

import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.Subject;
import dev.kubeone.steps.addons.ApplyAddons;
import dev.kubeone.steps.addons.CheckReadiness;
import dev.kubeone.steps.addons.objects.ObjectSet;
import dev.kubeone.steps.network.CheckNetworkPolicy;
import dev.kubeone.steps.operation.OutlineBuilder;
import dev.kubeone.steps.operation.SequenceSteps;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import java.util.List;
import java.util.Optional;

/** The gates that follow deployed components. They run last, because pods may need the nodes that the run adds. */
public final class ComponentChecks {
    private static final String ADDONS = ApplyAddons.beforeReleases().name();

    private final CheckReadiness readiness;
    private final CheckNetworkPolicy policy;

    public ComponentChecks(SequenceSteps own) {
        readiness = own.add(new CheckReadiness());
        policy = own.add(new CheckNetworkPolicy());
    }

    /** Checks all components, because an install may resume an earlier one. */
    public Optional<PlannedStep> all(ClusterView view) {
        return readiness.needed(view);
    }

    /**
     * Checks what the outline deploys so far. A component that it does not touch does not fail the run.
     *
     * @param joined hosts that the outline adds to the cluster
     */
    public void deployed(ClusterView view, OutlineBuilder outline, List<HostView> joined) {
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

    public void policies(OutlineBuilder outline, List<HostView> hosts) {
        outline.stage("Check network policies").eachHost(hosts, List.of(policy)).end();
    }

    private static boolean deploys(OutlineBuilder outline, ObjectSet set) {
        return outline.steps()
                .anyMatch(step ->
                        set.own() ? step.name().equals(ADDONS) : step.subject().equals(Subject.component(set.name())));
    }
}
