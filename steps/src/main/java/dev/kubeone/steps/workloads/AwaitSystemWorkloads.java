package dev.kubeone.steps.workloads;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.kubernetes.pods.Workloads;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.step.ClusterStep;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.StepContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Waits for the pod network, DNS, the other system workloads and the aggregated APIs after an outage of the API or of a node. The
 * plan cannot know which of them worked before the outage, so one that does not return is a warning.
 */
@Does(value = "wait for the system workloads", gate = true)
public final class AwaitSystemWorkloads implements ClusterStep<AwaitSystemWorkloads.Inputs> {
    /** The kubelet waits up to five minutes before it restarts a container that kept crashing without the API. */
    private static final int LIMIT_SECONDS = 360;

    public record Inputs(long limitSeconds) {}

    @Override
    public Optional<PlannedStep> needed(ClusterView view) {
        return view.facts().api().reachable()
                ? Optional.empty()
                : planned("their pods may restart when the API returns");
    }

    public Optional<PlannedStep> planned(String why) {
        return Need.of(this, why)
                .inputs(new Inputs(LIMIT_SECONDS))
                .timeoutSeconds(2 * LIMIT_SECONDS)
                .attempts(3)
                .skippable()
                .interruptible()
                .planned();
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        var progress = context.progress();
        var limit = Duration.ofSeconds(inputs.limitSeconds());
        var due = progress.time().nanos() + limit.toNanos();
        var warnings = new ArrayList<String>();
        // Only an API that does not respond exceeds the longer limit.
        progress.await("the system workloads", limit.plusMinutes(1), () -> {
            try (var api = context.api()) {
                var unavailable = unavailable(api.workloads());
                if (progress.time().nanos() < due) {
                    return unavailable.stream().findFirst();
                }
                warnings.addAll(unavailable);
                return Optional.empty();
            }
        });
        return new StepResult(
                false, warnings.isEmpty() ? "all available" : warnings.size() + " unavailable", 0, warnings);
    }

    /**
     * Until a controller manager has taken over, the workloads' statuses are those from before the outage, so the pods count too.
     * An aggregated API returns later than its pods, and no namespace can be deleted until then.
     */
    private static List<String> unavailable(Workloads workloads) {
        var lacking = lackingPods(workloads).toList();
        var causes = lacking.isEmpty() ? workloads.unreadySystemPods() : lacking;
        return Stream.concat(causes.stream(), workloads.unavailableApis().stream())
                .toList();
    }

    private static Stream<String> lackingPods(Workloads workloads) {
        return workloads.ofSystem().stream()
                .filter(workload -> !workload.whole())
                .flatMap(workload -> {
                    var words = workload.key().split("[ /]", -1);
                    return workloads
                            .whyNotAvailable(words[1], words[0] + "/" + words[2])
                            .map(why -> workload.key() + " is unavailable: " + why)
                            .stream();
                });
    }
}
