package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.facts.ApiFacts;
import dev.kubeone.model.facts.ClosedPorts;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.messages.ApiRequest;
import dev.kubeone.model.messages.ConnectionsRequest;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.messages.FindingsRequest;
import dev.kubeone.model.messages.ManifestRecord;
import dev.kubeone.model.messages.PlanRequest;
import dev.kubeone.model.messages.WorkerFacts;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.model.plan.Finding;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.PlanBuilder;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.run.RunState;
import io.temporal.workflow.Async;
import io.temporal.workflow.Promise;
import io.temporal.workflow.Workflow;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Runs the activities that observe the cluster, compute the plan and record findings. */
final class ClusterObservation {
    private static final int NAMED = 3;
    private static final int MORE_OBSERVATIONS = 4;
    private static final Duration BETWEEN_OBSERVATIONS = Duration.ofSeconds(15);

    private final RunRecord run;
    private final Targets targets;
    private final HostObservations hosts;
    private final UnlistedHosts unlisted;

    ClusterObservation(RunRecord run, Targets targets) {
        this.run = run;
        this.targets = targets;
        this.hosts = new HostObservations(targets);
        this.unlisted = new UnlistedHosts(run.kind(), run.request(), hosts);
    }

    WorkerFacts worker() {
        return HostObservations.begin("worker: observe", activities -> Async.function(activities::observeWorker))
                .get();
    }

    /** A plan and the facts that it is based on. */
    private record Observed(ClusterFacts facts, Plan plan) {}

    /** @param planning called when the facts are complete */
    Plan plan(Runnable planning) {
        // A plan that awaited approval is not empty.
        return observe(false, run.shown().isEmpty(), planning).plan();
    }

    /** @param mayBeEmpty whether to try a brief observation, if the kind of run has one */
    private Observed observe(boolean withoutProbePods, boolean mayBeEmpty, Runnable planning) {
        var manifest = run.request().manifest();
        var files = run.kind().needs(RunKind.Facts.OBJECTS) ? run.request().files() : FileBundle.EMPTY;
        var all = run.request().options().allDifferences();
        var tryBrief = mayBeEmpty
                && run.kind().needs(RunKind.Facts.BRIEF_FIRST)
                // Histories of older versions observe the API after the hosts.
                && Workflow.getVersion("brief-observation", Workflow.DEFAULT_VERSION, 1) == 1;
        // The full observation reports a failure. It does not wait for this one, which may hang on a broken host.
        var brief = tryBrief
                ? api("cluster: observe API briefly", ApiRequest.brief(manifest, run.kind(), files, all))
                        .exceptionally(failure -> ApiFacts.NONE)
                : Workflow.newPromise(ApiFacts.NONE);
        var facts = hosts.at(manifest.hosts(), this::awaited);
        var closed = closedPorts(facts);
        if (tryBrief && settled(facts) && brief.get().reachable()) {
            var seen = withLeaving(new ClusterFacts(closed.get().addedTo(facts), brief.get(), FormerHosts.NONE));
            var plan = plan(seen);
            if (plan.nothingToDo()
                    && plan.findings().isEmpty()
                    && plan.quarantined().isEmpty()) {
                return new Observed(seen, plan);
            }
        }
        var former = unlisted.former(facts);
        var request = new ApiRequest(manifest, facts, run.kind(), files, all, withoutProbePods, unlisted.toApi(former));
        var api = api("cluster: observe API", request).get();
        var seen = withLeaving(new ClusterFacts(closed.get().addedTo(facts), api, former));
        planning.run();
        return new Observed(seen, plan(seen));
    }

    private static Promise<ApiFacts> api(String summary, ApiRequest request) {
        return HostObservations.begin(summary, activities -> Async.function(activities::observeApi, request));
    }

    /** Whether every host is a node of the wanted version, and every control plane's API server is healthy. */
    private boolean settled(List<HostFacts> facts) {
        var manifest = run.request().manifest();
        var controlPlanes = manifest.controlPlane().hosts();
        return facts.stream()
                        .allMatch(host -> host.cluster().complete()
                                && host.software()
                                        .kubelet()
                                        .equals(manifest.versions().kubernetes()))
                && named(
                                controlPlanes,
                                facts,
                                host -> host.cluster().adminConf()
                                        && host.cluster().apiHealthy())
                        .equals(controlPlanes);
    }

    /** Reports the last few hosts that have not responded, to explain a slow observation. */
    private void awaited(List<String> hosts) {
        if (run.state() == RunState.OBSERVING && hosts.size() <= NAMED) {
            run.phase().awaits(hosts.isEmpty() ? "facts from the cluster" : "facts from " + String.join(", ", hosts));
        }
    }

    /** Checks for blocked ports between hosts if some of them have yet to join the cluster. */
    private Promise<ClosedPorts> closedPorts(List<HostFacts> facts) {
        var manifest = run.request().manifest();
        var request = new ConnectionsRequest(
                named(manifest.controlPlane().hosts(), facts, HostFacts::reachable),
                named(manifest.staticWorkers().hosts(), facts, HostFacts::reachable),
                named(manifest.hosts(), facts, host -> host.cluster().any()).stream()
                        .map(HostConfig::displayName)
                        .toList());
        var needed = run.kind().needs(RunKind.Facts.CONNECTIONS)
                && request.any()
                // Histories of older versions do not have this check.
                && Workflow.getVersion("connections-are-tried", Workflow.DEFAULT_VERSION, 1) == 1;
        return needed
                ? HostObservations.begin(
                        "cluster: check connectivity between hosts",
                        activities -> Async.function(activities::observeConnections, request))
                : Workflow.newPromise(ClosedPorts.NONE);
    }

    private static List<HostConfig> named(List<HostConfig> hosts, List<HostFacts> facts, Predicate<HostFacts> which) {
        var names = facts.stream().filter(which).map(HostFacts::host).toList();
        return hosts.stream().filter(host -> names.contains(host.displayName())).toList();
    }

    /**
     * Plans the remaining work after the last step. An apply checks everything again, regardless of its plan's kind;
     * upgrade and install plans already cover everything. A host that the run changed and that may still be settling is
     * retried for a minute, because its kubelet or the pod network may have just started.
     */
    Plan whatIsLeft() {
        // The result keeps only those system findings that the plan had, so probe pods can only confirm a repair.
        var withoutProbePods = run.plan().findings().stream().noneMatch(Finding::fromProbePods);
        var left = observe(withoutProbePods, withoutProbePods, () -> {});
        for (var more = 0; more < MORE_OBSERVATIONS && mayImprove(left); more++) {
            Workflow.sleep(BETWEEN_OBSERVATIONS);
            left = observe(withoutProbePods, false, () -> {});
        }
        return reported(left.plan());
    }

    /** Drops new system findings, because workloads may still be starting after a repair. Earlier findings are kept. */
    private Plan reported(Plan left) {
        var before = run.plan().findings().stream().map(Finding::id).toList();
        var found = left.findings().stream()
                .filter(finding -> finding.kind() != DriftKind.system || before.contains(finding.id()))
                .toList();
        return PlanBuilder.builder(left).findings(found).build();
    }

    /** Whether a changed host is unreachable, is not Ready or could not be checked. A kubelet reports every ten seconds. */
    private boolean mayImprove(Observed left) {
        var plan = left.plan();
        var silent = left.facts().hosts().stream()
                .filter(host ->
                        !host.reachable() && !plan.nothingToDo() && !run.kind().toleratesUnreachableHosts())
                .map(HostFacts::host);
        var notReady = plan.findings().stream()
                .filter(finding -> finding.id().equals(finding.host() + "/" + Finding.NOT_READY))
                .map(Finding::host);
        var unchecked = reported(plan).findings().stream()
                .filter(finding -> finding.id().startsWith(finding.host() + "/" + Finding.UNCHECKED))
                .map(Finding::host);
        return anyChanged(silent, "silent-hosts-are-asked-again")
                || anyChanged(notReady, "repaired-nodes-are-asked-again")
                || anyChanged(unchecked, "inconclusive-checks-are-repeated");
    }

    /** @param version the marker that histories lack if they finished without retrying for this reason */
    private boolean anyChanged(Stream<String> names, String version) {
        return names.anyMatch(host -> !run.steps().quarantined().containsKey(host)
                        && run.plan().steps().anyMatch(step -> step.host().equals(host)))
                && Workflow.getVersion(version, Workflow.DEFAULT_VERSION, 1) == 1;
    }

    private ClusterFacts withLeaving(ClusterFacts facts) {
        return unlisted.withLeaving(facts, leaving -> {
            targets.leaving(leaving);
            run.leaving(leaving);
        });
    }

    private Plan plan(ClusterFacts facts) {
        var kind = run.kind();
        var request = new PlanRequest(
                kind,
                run.request().manifest(),
                run.request().files(),
                facts,
                run.request().options(),
                run.requester());
        return HostObservations.begin(
                        "cluster: plan " + kind.verb(), activities -> Async.function(activities::plan, request))
                .get();
    }

    /** Lets a rollout that was planned earlier see that its manifest would replace this one. */
    void recordManifest(Plan plan) {
        var digests = plan.manifests();
        if (digests != null && digests.needRecording()) {
            var record = new ManifestRecord(targets.controlPlanes(run.steps()), digests.wanted());
            HostObservations.begin(
                            "cluster: record the applied manifest",
                            activities -> Async.procedure(activities::recordManifest, record))
                    .get();
        }
    }

    /** Records the findings in the cluster, if the Kubernetes API is available. */
    void remember(Plan plan) {
        var request = new FindingsRequest(run.request().manifest(), plan.findings());
        HostObservations.begin(
                        "cluster: record " + plan.findings().size() + " findings",
                        activities -> Async.procedure(activities::rememberFindings, request))
                .get();
    }
}
