package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.workflows.contract.ObservationActivities;
import io.temporal.workflow.Async;
import io.temporal.workflow.Functions.Func1;
import io.temporal.workflow.Promise;
import io.temporal.workflow.Workflow;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Observes hosts in parallel. */
record HostObservations(Targets targets) {
    /** The maximum number of parallel observations. Also limits how much one workflow task sends to the server. */
    private static final int MOST_AT_ONCE = 50;

    /** Returns the facts in the order of the hosts. */
    List<HostFacts> at(List<HostConfig> hosts) {
        return at(hosts, left -> {});
    }

    /** @param awaited called after each response with the names of the hosts that have not yet responded */
    List<HostFacts> at(List<HostConfig> hosts, Consumer<List<String>> awaited) {
        var seen = new ArrayList<HostFacts>();
        var left = new ArrayList<>(hosts.stream().map(HostConfig::displayName).toList());
        for (var from = 0; from < hosts.size(); from += MOST_AT_ONCE) {
            var batch = hosts.subList(from, Math.min(hosts.size(), from + MOST_AT_ONCE));
            var observed = batch.stream()
                    .map(host -> host(host).thenApply(facts -> {
                        left.remove(host.displayName());
                        awaited.accept(left);
                        return facts;
                    }))
                    .toList();
            observed.forEach(host -> seen.add(host.get()));
        }
        return seen;
    }

    private Promise<HostFacts> host(HostConfig host) {
        return begin(
                host.displayName() + ": observe",
                activities -> Async.function(activities::observeHost, targets.observation(host)));
    }

    /**
     * Starts one of the {@link ObservationActivities}, and restarts it if its worker is lost.
     *
     * @param summary the activity's label in the Web UI
     */
    static <R> Promise<R> begin(String summary, Func1<ObservationActivities, Promise<R>> question) {
        var activities = Workflow.newActivityStub(ObservationActivities.class, StepOptions.observation(summary));
        return WorkerLoss.survived(() -> question.apply(activities));
    }
}
