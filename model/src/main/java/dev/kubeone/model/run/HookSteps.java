package dev.kubeone.model.run;

import dev.kubeone.model.manifest.Hooks;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Recognizes the steps of hooks, whose IDs have the form {@code HOST/STEP/POINT/NAME}, with an optional suffix. */
public final class HookSteps {
    private static final Set<String> NAMES = Set.of("RunHook", "RunHookJob");

    private HookSteps() {}

    public static boolean isHook(String stepName) {
        return NAMES.contains(stepName);
    }

    public static boolean runsAt(StepStatus step, Hooks.Point point) {
        return isHook(step.name()) && step.id().startsWith(step.host() + "/" + step.name() + "/" + point + "/");
    }

    /**
     * Returns the hooks around an uncordon that neither ran nor were skipped by an operator, although the drain that they
     * conclude has begun.
     *
     * @param steps in the order of the plan
     */
    public static List<StepStatus> owed(List<StepStatus> steps) {
        var owed = new ArrayList<StepStatus>();
        var begun = new HashMap<String, Boolean>();
        var open = new HashSet<String>();
        for (var step : steps) {
            var concludes = runsAt(step, Hooks.Point.beforeUncordon) || runsAt(step, Hooks.Point.afterUncordon);
            if ((step.name().equals("DrainNode") || runsAt(step, Hooks.Point.beforeDrain)) && open.add(step.host())) {
                begun.put(step.host(), step.startedAtMs() > 0);
            } else if (step.name().equals("UncordonNode")) {
                open.remove(step.host());
            } else if (concludes && begun.getOrDefault(step.host(), true) && omitted(step)) {
                // Without a drain in this plan, an earlier run has drained the node.
                owed.add(step);
            }
        }
        return List.copyOf(owed);
    }

    private static boolean omitted(StepStatus step) {
        return step.state() == StepState.CANCELLED
                || (step.state() == StepState.SKIPPED && step.message().startsWith(StepStatus.QUARANTINED));
    }
}
