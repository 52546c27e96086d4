package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.facts.ClosedPorts;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.facts.UnlistedNodes;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.messages.ApiRequest;
import dev.kubeone.model.messages.ConnectionsRequest;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.messages.FindingsRequest;
import dev.kubeone.model.messages.PlanRequest;
import dev.kubeone.model.messages.WorkerFacts;
import dev.kubeone.model.plan.Finding;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.run.RunState;
import io.temporal.workflow.Async;
import io.temporal.workflow.Promise;
import io.temporal.workflow.Workflow;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Observes the cluster and has it planned; remembers findings in the cluster itself. */
final class ClusterObservation {
    private static final int NAMED = 3;
    private static final int MORE_LOOKS = 4;
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(15);

    private final RunRecord run;
    private final Targets targets;
    private final HostObservations hosts;

    ClusterObservation(RunRecord run, Targets targets) {
        this.run = run;
        this.targets = targets;
        this.hosts = new HostObservations(targets);
    }

    WorkerFacts worker() {
        return HostObservations.begin("worker: observe", look -> Async.function(look::observeWorker))
                .get();
    }

    ClusterFacts cluster() {
        var facts = hosts.at(run.request().manifest().hosts(), this::awaited);
        var request = new ApiRequest(
                run.request().manifest(),
                facts,
                run.kind(),
                run.kind().needs(RunKind.Facts.OBJECTS) ? run.request().files() : FileBundle.EMPTY,
                run.request().options().allDifferences());
        var closed = closedPorts(facts);
        var api = HostObservations.begin("cluster: observe API", look -> Async.function(look::observeApi, request))
                .get();
        return withLeaving(new ClusterFacts(closed.get().addedTo(facts), api));
    }

    /** Names the last hosts that have not answered: who watches asks why it takes so long. */
    private void awaited(List<String> hosts) {
        if (run.state() == RunState.OBSERVING && hosts.size() <= NAMED) {
            run.phase().awaits(hosts.isEmpty() ? "facts from the cluster" : "facts from " + String.join(", ", hosts));
        }
    }

    /** What is in the way between hosts, as long as some of them are to become nodes. */
    private Promise<ClosedPorts> closedPorts(List<HostFacts> facts) {
        var manifest = run.request().manifest();
        var request = new ConnectionsRequest(
                named(manifest.controlPlane().hosts(), facts, HostFacts::reachable),
                named(manifest.staticWorkers().hosts(), facts, HostFacts::reachable),
                named(manifest.hosts(), facts, host -> host.cluster().any()).stream()
                        .map(HostConfig::displayName)
                        .toList());
        var asked = run.kind().needs(RunKind.Facts.CONNECTIONS)
                && request.any()
                // Runs of before did not ask.
                && Workflow.getVersion("connections-are-tried", Workflow.DEFAULT_VERSION, 1) == 1;
        return asked
                ? HostObservations.begin(
                        "cluster: check connectivity between hosts",
                        look -> Async.function(look::observeConnections, request))
                : Workflow.newPromise(ClosedPorts.NONE);
    }

    private static List<HostConfig> named(List<HostConfig> hosts, List<HostFacts> facts, Predicate<HostFacts> which) {
        var names = facts.stream().filter(which).map(HostFacts::host).toList();
        return hosts.stream().filter(host -> names.contains(host.displayName())).toList();
    }

    /**
     * What the run has not done. An apply asks for everything again, whatever its plan was called; upgrades and installs
     * have everything in their own plans. A host that the run has worked on and that does not answer is asked for a minute
     * longer: its kubelet or the pod network may just have started.
     */
    Plan whatIsLeft() {
        var facts = cluster();
        var left = plan(facts);
        for (var more = 0; more < MORE_LOOKS && ((!left.nothingToDo() && silent(facts)) || notReady(left)); more++) {
            Workflow.sleep(BETWEEN_LOOKS);
            facts = cluster();
            left = plan(facts);
        }
        return left;
    }

    /** Whether a host does not answer that the run worked on. */
    private boolean silent(ClusterFacts facts) {
        return !run.kind().toleratesUnreachableHosts()
                && facts.hosts().stream()
                        .filter(host -> !host.reachable())
                        .map(HostFacts::host)
                        .anyMatch(host -> !run.steps().quarantined().containsKey(host)
                                && run.plan()
                                        .steps()
                                        .anyMatch(step -> step.host().equals(host)))
                // Runs of before took it for what they had left.
                && Workflow.getVersion("silent-hosts-are-asked-again", Workflow.DEFAULT_VERSION, 1) == 1;
    }

    /** Whether a node that the run worked on is not Ready: its kubelet reports every ten seconds. */
    private boolean notReady(Plan left) {
        return left.findings().stream()
                        .filter(finding -> finding.id().equals(finding.host() + "/" + Finding.NOT_READY))
                        .anyMatch(finding -> !run.steps().quarantined().containsKey(finding.host())
                                && run.plan()
                                        .steps()
                                        .anyMatch(step -> step.host().equals(finding.host())))
                // Runs of before ended with that finding.
                && Workflow.getVersion("repaired-nodes-are-asked-again", Workflow.DEFAULT_VERSION, 1) == 1;
    }

    /** Hosts that are to leave are known only when the cluster has named its nodes. */
    private ClusterFacts withLeaving(ClusterFacts facts) {
        if (!run.kind().needs(RunKind.Facts.LEAVING_HOSTS)
                || !run.request().options().removeHosts()) {
            return facts;
        }
        var leaving = new UnlistedNodes(run.request().manifest(), facts).hosts();
        targets.leaving(leaving);
        run.leaving(leaving);
        return new ClusterFacts(
                Stream.concat(facts.hosts().stream(), hosts.at(leaving).stream())
                        .toList(),
                facts.api());
    }

    Plan plan(ClusterFacts facts) {
        var kind = run.kind();
        var request = new PlanRequest(
                kind,
                run.request().manifest(),
                run.request().files(),
                facts,
                run.request().options());
        return HostObservations.begin("cluster: plan " + kind.verb(), look -> Async.function(look::plan, request))
                .get();
    }

    /** Lets the cluster remember what was found, if its API can be asked. */
    void remember(Plan plan) {
        var request = new FindingsRequest(run.request().manifest(), plan.findings());
        HostObservations.begin(
                        "cluster: record " + plan.findings().size() + " findings",
                        look -> Async.procedure(look::rememberFindings, request))
                .get();
    }
}
