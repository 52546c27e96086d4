package dev.kubeone.steps.rotation;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.Count;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.kubernetes.CredentialUsers.TokenPod;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.Step;
import dev.kubeone.steps.step.StepContext;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Restarts the workloads whose pods use the API and are older than the published credential. Clients read CAs only once. The
 * pod network, kube-proxy and DNS must not restart together, so workloads take turns. */
@Does("restart workloads")
public final class RestartWorkloads implements Step<RestartWorkloads.Inputs> {
    private static final List<String> SYSTEM = List.of("kube-system", "kube-flannel");
    private static final Duration LIMIT = Duration.ofMinutes(10);

    public record Inputs(boolean allNamespaces) {}

    public Optional<PlannedStep> planned(boolean allNamespaces) {
        return Need.of(this, "their pods may have read the previous credential at startup")
                .title("restart the workloads in " + (allNamespaces ? "all namespaces" : String.join(" and ", SYSTEM))
                        + " that use the API")
                .inputs(new Inputs(allNamespaces))
                .after(allNamespaces ? "all" : "")
                .timeoutSeconds(24 * 3600)
                .attempts(3)
                .skippable()
                .interruptible()
                .mayInterrupt()
                .planned();
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        var published = CredentialFacts.read(context).published();
        Map<String, TokenPod> workloads;
        try (var api = context.api()) {
            workloads = api.credentialUsers().pods().stream()
                    .filter(pod ->
                            pod.created().isBefore(published) && !pod.workload().isEmpty())
                    .filter(pod -> inputs.allNamespaces() || SYSTEM.contains(pod.namespace()))
                    .collect(Collectors.toMap(TokenPod::owner, pod -> pod, (one, same) -> one, TreeMap::new));
        }
        workloads.values().forEach(pod -> restart(context, pod, published));
        return new StepResult(!workloads.isEmpty(), Count.of(workloads.size(), "workload") + " restarted", 0);
    }

    private static void restart(StepContext context, TokenPod pod, Instant published) {
        try (var api = context.api()) {
            api.credentialUsers().restart(pod.namespace(), pod.workload(), published);
        }
        context.progress().await(pod.owner() + " to restart", LIMIT, () -> {
            try (var api = context.api()) {
                return api.workloads()
                        .readiness(pod.namespace(), pod.workload())
                        .whyNotReady();
            }
        });
    }
}
