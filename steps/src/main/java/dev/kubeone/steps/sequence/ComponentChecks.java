package dev.kubeone.steps.sequence;

import dev.kubeone.model.plan.Subject;
import dev.kubeone.steps.addons.ApplyAddons;
import dev.kubeone.steps.addons.CheckReadiness;
import dev.kubeone.steps.addons.objects.ObjectSet;
import dev.kubeone.steps.network.CheckNetworkPolicy;
import dev.kubeone.steps.operation.OutlineBuilder;
import dev.kubeone.steps.operation.Phase;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import java.util.List;
import java.util.Optional;

/** The gates that follow deployed components. They run last, because pods may need the nodes that the run adds. */
public final class ComponentChecks {
    private static final String ADDONS = ApplyAddons.beforeReleases().name();
    private static final CheckReadiness READINESS = new CheckReadiness();
    private static final CheckNetworkPolicy POLICY = new CheckNetworkPolicy();

    private ComponentChecks() {}

    /** Checks what the run deploys. A component that it does not touch does not fail the run. */
    public static Phase checkDeployed() {
        return Phase.of((view, outline) -> {
            var joined = new LeavingHosts(view)
                    .joinedBeforeRemovals().stream().map(HostView::name).toList();
            var network = CheckNetworkPolicy.enforcer(view);
            var everywhere = network.filter(set -> deploys(outline, set)).isPresent();
            var ready = READINESS.planned(
                    view, set -> deploys(outline, set) || (!joined.isEmpty() && network.equals(Optional.of(set))));
            outline.stage("Check the deployed components").lane("cluster").add(ready);
            var hosts = view.servingHosts().stream()
                    .filter(host -> joined.contains(host.name())
                            || (everywhere && host.ready() && host.facts().reachable()));
            checkPolicies(view, hosts.toList(), outline);
        });
    }

    public static void checkPolicies(ClusterView view, List<HostView> hosts, OutlineBuilder outline) {
        outline.stage("Check network policies").eachHost(view, hosts, List.of(POLICY));
    }

    private static boolean deploys(OutlineBuilder outline, ObjectSet set) {
        return outline.containsAny(
                step -> set.own() ? step.name().equals(ADDONS) : step.subject().equals(Subject.component(set.name())));
    }
}
