package dev.kubeone.client.text;

import dev.kubeone.client.terminal.Colors;
import dev.kubeone.model.run.HookSteps;
import dev.kubeone.model.run.RunState;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.model.run.StepState;
import dev.kubeone.model.run.StepStatus;
import java.util.ArrayList;
import java.util.List;

/** Lists the commands that an operator can use when a run is waiting for a decision. */
public final class NextActions {
    private static final String PROGRAM = "kubeone-client ";

    private NextActions() {}

    public static List<String> lines(RunStatus status, Colors ink) {
        var lines = new ArrayList<String>();
        var failure = status.failure();
        if (failure != null && parked(status).stream().noneMatch(step -> failure.equals(step.failure()))) {
            lines.add(ink.bad(FailureText.of(failure, status.state())));
        }
        lines.addAll(change(status, ink));
        parked(status).forEach(step -> lines.addAll(step(status.cluster(), step, ink)));
        for (var left : status.leftBehind()) {
            lines.add(ink.attention("Left behind on " + HostNames.text(left.hosts()) + ": ") + left.what());
            lines.add("  to resolve it:   " + left.next());
        }
        lines.addAll(owedHooks(status, ink));
        if (status.state() == RunState.NEEDS_ATTENTION) {
            lines.add("  cancel the run:  " + PROGRAM + "cancel " + status.cluster());
        } else if (status.state() == RunState.AWAITING_APPROVAL) {
            lines.addAll(approval(status, ink));
            lines.add("  cancel the run:  " + PROGRAM + "cancel " + status.cluster());
        } else if (status.state() == RunState.PAUSED) {
            lines.add("  resume the run:  " + PROGRAM + "resume " + status.cluster());
        }
        return List.copyOf(lines);
    }

    private static List<String> owedHooks(RunStatus status, Colors ink) {
        var lines = new ArrayList<String>();
        HookSteps.owed(status.steps()).forEach(step -> lines.add("  " + step.host() + ": " + step.title()));
        if (!lines.isEmpty()) {
            lines.add(0, ink.attention("These hooks have not run, although the drain of their node had begun:"));
            lines.add("  Run them yourself. The same command also runs them if their node is still cordoned.");
        }
        return lines;
    }

    private static List<String> approval(RunStatus status, Colors ink) {
        var command = PROGRAM + "approve " + status.cluster();
        return status.awaitedPart().isEmpty()
                ? List.of("  approve:         " + command)
                : List.of(
                        ink.attention("Waiting for approval to start: ") + status.awaitedPart(),
                        "  approve:         " + command);
    }

    /** Describes how the hosts changed after the plan was shown. Returns no lines if the plan is unchanged. */
    public static List<String> change(RunStatus status, Colors ink) {
        var lines = new ArrayList<String>();
        if (!status.planChange().isEmpty()) {
            lines.add(ink.attention("The hosts have changed since the plan was shown:"));
            status.planChange().forEach(change -> lines.add("  " + change));
        }
        return lines;
    }

    /** Lists the commands for a detached run that is waiting for approval. */
    public static List<String> comeBackAndApprove(String cluster) {
        return List.of(
                "Detached. The run of " + cluster + " is still waiting for approval.",
                "  approve: " + PROGRAM + "approve " + cluster,
                "  watch:   " + PROGRAM + "watch " + cluster,
                "  cancel:  " + PROGRAM + "cancel " + cluster);
    }

    /** Lists the commands for a detached run that is in progress. */
    public static List<String> comeBack(String cluster) {
        return List.of(
                "Detached. The run of " + cluster + " continues without this client.",
                "  watch:   " + PROGRAM + "watch " + cluster,
                "  pause:   " + PROGRAM + "pause " + cluster,
                "  cancel:  " + PROGRAM + "cancel " + cluster);
    }

    private static List<StepStatus> parked(RunStatus status) {
        return status.steps().stream()
                .filter(step -> step.state() == StepState.PARKED)
                .toList();
    }

    private static List<String> step(String cluster, StepStatus step, Colors ink) {
        var lines = new ArrayList<String>();
        var why =
                step.failure() == null ? step.message() : FailureText.ofStep(step.failure(), step.host(), step.title());
        lines.add(ink.attention("Needs a decision: ") + "step \"" + step.title() + "\" stopped on " + step.host());
        lines.add("  " + why);
        lines.add("  retry the step:  " + PROGRAM + "retry " + cluster + " --step " + step.id());
        if (step.skippable()) {
            lines.add("  skip the step:   " + PROGRAM + "skip " + cluster + " --step " + step.id());
        }
        return lines;
    }
}
