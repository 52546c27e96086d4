package dev.kubeone.steps.plan;

import dev.kubeone.model.messages.RunScope;
import dev.kubeone.model.plan.Blocker;
import java.util.List;
import java.util.stream.Collectors;

/** Blocks a run on new hosts while the cluster still runs on the hosts of an earlier manifest, unless the run replaces those. */
public final class FormerCluster implements Guard {

    private static final String TWO_RUNS =
            "list the previous control planes in the manifest together with one new one and run"
                    + " kubeone-client apply, then remove them from it and run kubeone-client apply --remove-hosts";

    /** The end of the advice about a cluster that may be the manifest's own, although the worker does not know its hosts. */
    public static final String IF_OWN = "to replace the hosts of a running cluster, " + TWO_RUNS;

    @Override
    public List<Blocker> blockers(ClusterView view) {
        var name = view.manifest().name();
        var running = view.facts().former().running(name);
        if (running.isEmpty()
                || view.hasOwnControlPlane()
                || !view.standIns().isEmpty()
                || view.options(RunScope.class).prepareOnly()) {
            return List.of();
        }
        var hosts = running.stream()
                .map(host -> host.hostname().isEmpty()
                        ? host.publicAddress()
                        : host.hostname() + " (" + host.publicAddress() + ")");
        return List.of(
                blocker(
                        "",
                        "the cluster " + name + " still runs on " + hosts.collect(Collectors.joining(", "))
                                + ", and none of the manifest's control planes belongs to it",
                        toReplace(view)
                                + "; to start a new cluster, first reset this one: kubeone-client start-reset -m PREVIOUS_MANIFEST"));
    }

    private static String toReplace(ClusterView view) {
        var serving = view.facts().former().serving(view.manifest().name());
        if (serving.isEmpty() || (view.removesHosts() && !view.facts().api().reachable())) {
            return "its API is unavailable, so repair it with the previous manifest before you replace its hosts, or power them off";
        }
        var reused = view.controlPlanes().stream()
                .filter(host -> host.node() != null || serving.stream().anyMatch(old -> old.isCalled(host.nodeName())))
                .map(HostView::nodeName)
                .toList();
        return "to replace its hosts, "
                + (reused.isEmpty()
                        ? ""
                        : "give the new ones other hostnames than " + String.join(", ", reused) + " and ")
                + "run kubeone-client apply --remove-hosts";
    }
}
