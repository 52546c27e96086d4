package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.facts.UnlistedNodes;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.plan.RunKind;
import io.temporal.workflow.Async;
import io.temporal.workflow.Workflow;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Observes the hosts that belong to a cluster, but not to its manifest. */
record UnlistedHosts(RunKind kind, RunRequest request, HostObservations hosts) {

    /** Observes the cluster's last known control planes, if none of the manifest's belongs to a cluster. */
    FormerHosts former(List<HostFacts> facts) {
        if (!kind.needs(RunKind.Facts.FORMER_HOSTS) || !allNew(facts)) {
            return FormerHosts.NONE;
        }
        var former = find();
        return former.observed(hosts.at(former.controlPlanes()));
    }

    /** Returns the former control planes through which the run may use the cluster's API. */
    List<HostConfig> toApi(FormerHosts former) {
        return request.options().reachUnlistedHosts()
                ? former.serving(request.manifest().name())
                : List.of();
    }

    /** An unfinished join or install does not count. A cluster that is not adopted yet has no record of its joins. */
    private boolean allNew(List<HostFacts> facts) {
        return facts.stream()
                .limit(request.manifest().controlPlane().hosts().size())
                .allMatch(host -> host.reachable()
                        && !host.cluster().complete()
                        && !(host.cluster().any() && host.cluster().owner().isEmpty()));
    }

    /**
     * Adds the hosts to be removed, which are only known after the cluster's nodes have been listed.
     *
     * @param found receives their connection settings
     */
    ClusterFacts withLeaving(ClusterFacts facts, Consumer<List<HostConfig>> found) {
        if (!kind.needs(RunKind.Facts.LEAVING_HOSTS) || !request.options().removeHosts()) {
            return facts;
        }
        var needsSettings = facts.former().hosts().isEmpty()
                && !new UnlistedNodes(request.manifest(), facts).nodes().isEmpty();
        var known = needsSettings ? new ClusterFacts(facts.hosts(), facts.api(), find()) : facts;
        var leaving = new UnlistedNodes(request.manifest(), known).hosts();
        found.accept(leaving);
        return known.with(
                Stream.concat(facts.hosts().stream(), hosts.at(leaving).stream())
                        .toList(),
                facts.api());
    }

    private FormerHosts find() {
        // Histories of older versions do not have this activity.
        return Workflow.getVersion("former-hosts", Workflow.DEFAULT_VERSION, 1) == 1
                ? HostObservations.begin(
                                "cluster: find its previous hosts",
                                activities -> Async.function(activities::findFormerHosts, request.manifest()))
                        .get()
                : FormerHosts.NONE;
    }
}
