package dev.kubeone.model.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.plan.RunKind;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a run, used both as the response to the "status" query and as the workflow result.
 *
 * @param kubernetesVersion the desired version
 * @param requestedBy the user@machine that started the run
 * @param waitingFor what the run is waiting for, such as "approval of plan 1a2b3c", or ""
 * @param waitingSinceMs when the wait started, in epoch milliseconds, or 0
 * @param waitingUntilMs when the wait expires, or 0 for no limit
 * @param planHash the hash of the current plan, or ""
 * @param planChange changes detected after the plan was shown, one per line
 * @param failure why the run was refused or failed, or null
 * @param simulated whether the hosts are simulated
 * @param awaitedPart the title of the plan part that awaits a separate approval, or ""
 * @param continued whether the run continued as new; query the latest workflow run for the current status
 * @param action see {@link dev.kubeone.model.plan.Plan#action}; "" until there is a plan
 * @param next see {@link dev.kubeone.model.plan.Plan#next}
 */
@RecordBuilder
public record RunStatus(
        String cluster,
        RunKind kind,
        String kubernetesVersion,
        String runId,
        String requestedBy,
        RunState state,
        long startedAtMs,
        long endedAtMs,
        String waitingFor,
        long waitingSinceMs,
        long waitingUntilMs,
        String planHash,
        List<String> planChange,
        List<StepStatus> steps,
        List<Decision> decisions,
        @Nullable Failure failure,
        boolean simulated,
        String awaitedPart,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean continued,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String action,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> next) {
    public RunStatus {
        next = List.copyOf(next);
        planChange = List.copyOf(planChange);
        steps = List.copyOf(steps);
        decisions = List.copyOf(decisions);
    }

    /** Returns a copy with a different wait description and step statuses. */
    public RunStatus with(String otherWait, List<StepStatus> otherSteps) {
        return toBuilder().waitingFor(otherWait).steps(otherSteps).build();
    }

    public RunStatusBuilder toBuilder() {
        return RunStatusBuilder.builder(this);
    }

    /** The number of steps that count as progress; see {@link StepState#counts}. */
    public long doneSteps() {
        return steps.stream().filter(step -> step.state().counts()).count();
    }

    /** The percentage of steps that count as progress. */
    public int percent() {
        return steps.isEmpty() ? (state.over() ? 100 : 0) : (int) (100 * doneSteps() / steps.size());
    }

    /** The IDs of the hooks that a canceled run, or a quarantined host, still owes. */
    @JsonProperty(access = JsonProperty.Access.READ_ONLY)
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public List<String> owedHooks() {
        return HookSteps.owed(steps).stream().map(StepStatus::id).toList();
    }

    /** What the run began and did not conclude. Empty while it is open. */
    @JsonProperty(access = JsonProperty.Access.READ_ONLY)
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public List<LeftBehind> leftBehind() {
        return state.over() ? LeftBehind.of(kind, steps) : List.of();
    }
}
