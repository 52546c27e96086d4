package dev.kubeone.activities.observe;

import dev.kubeone.hosts.HostException;
import dev.kubeone.model.facts.ApiFacts;
import dev.kubeone.model.facts.ApiFacts.NodeFacts;
import dev.kubeone.model.facts.SafetyFacts;
import dev.kubeone.model.facts.Symptom;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.messages.ApiRequest;
import dev.kubeone.model.plan.RunKind.Facts;
import dev.kubeone.steps.kubernetes.ClusterApi;
import dev.kubeone.steps.observe.AddonDrift;
import dev.kubeone.steps.observe.HostObserver;
import dev.kubeone.steps.observe.SafetyObserver;
import dev.kubeone.steps.step.Parallel;
import dev.kubeone.steps.step.StepServices;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Adds to the basic facts of a reachable API what the kind of run needs. */
record ClusterInspection(
        ClusterApi api, ApiFacts facts, ApiRequest request, HostObserver observer, StepServices services) {

    /**
     * @param holders the control planes that have the cluster's credentials
     * @param foreign whether the cluster is not adopted yet, in which case no probe pod is created
     */
    ApiFacts complete(List<HostConfig> holders, boolean foreign) {
        if (!request.kind().needs(Facts.OBJECTS)) {
            return withSafety(facts, holders);
        }
        var ready = facts.nodes().stream()
                .filter(NodeFacts::ready)
                .map(NodeFacts::name)
                .toList();
        var parts = inParallel(List.of(
                this::drift,
                () -> withSafety(facts, holders),
                () -> facts.toBuilder()
                        .symptoms(api.workloads().symptoms(ready))
                        .adoptedImages(api.workloads().imagesOfKubeOne())
                        .build(),
                () -> facts.toBuilder().symptoms(foreign ? List.of() : probed()).build()));
        return parts.get(0).toBuilder()
                .safety(parts.get(1).safety())
                .adoptedImages(parts.get(2).adoptedImages())
                .symptoms(Stream.concat(parts.get(2).symptoms().stream(), parts.get(3).symptoms().stream())
                        .toList())
                .build();
    }

    private ApiFacts drift() {
        return AddonDrift.observe(api, facts, request, services.components(), services.secrets());
    }

    private List<Symptom> probed() {
        return request.needs(Facts.PROBE_PODS) ? observer.pods().observe(api, facts.nodes(), request) : List.of();
    }

    private ApiFacts withSafety(ApiFacts found, List<HostConfig> holders) {
        if (request.needs(Facts.SAFETY)) {
            return found.with(observer.safety()
                    .observe(api, facts.nodes(), holders, request.manifest().drain()));
        }
        // A repair of drift can drain nodes, and then has workload gates.
        return request.needs(Facts.OBJECTS) && !request.hosts().isEmpty()
                ? found.with(SafetyFacts.ofWorkloads(SafetyObserver.unavailable(api)))
                : found;
    }

    private static List<ApiFacts> inParallel(List<Supplier<ApiFacts>> parts) {
        try {
            return Parallel.map(parts.size(), parts, Supplier::get);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new HostException(
                    HostException.Kind.UNREACHABLE, "", "observing the cluster was interrupted", "retry", e);
        }
    }
}
