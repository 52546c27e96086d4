package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.plan.Blocker;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.PlannedStep;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** Lists the differences between the displayed plan and the plan from the second observation, one per line. */
final class PlanDifference {
    private static final int MOST_LINES = 50;

    private final List<String> lines = new ArrayList<>();

    private PlanDifference() {}

    static List<String> of(Plan shown, Plan now) {
        var difference = new PlanDifference();
        difference.steps(byId(shown), byId(now));
        difference.texts("new blocker: ", sentences(shown.blockers()), sentences(now.blockers()));
        difference.texts("new warning: ", shown.warnings(), now.warnings());
        difference.texts("now up to date: ", kept(shown), kept(now));
        difference.texts("no longer up to date: ", kept(now), kept(shown));
        if (difference.lines.isEmpty()) {
            difference.lines.add("the same steps are needed, but their order or limits have changed");
        }
        return bounded(difference.lines);
    }

    private void steps(Map<String, PlannedStep> shown, Map<String, PlannedStep> now) {
        now.forEach((id, step) -> {
            if (!shown.containsKey(id)) {
                lines.add("now needed: " + text(step) + " (" + Difference.sentences(step.why()) + ")");
            } else if (!shown.get(id).equals(step)) {
                lines.add("changed: " + text(step) + " (" + changed(shown.get(id), step) + ")");
            }
        });
        shown.forEach((id, step) -> {
            if (!now.containsKey(id)) {
                lines.add("no longer needed: " + text(step));
            }
        });
    }

    private void texts(String label, List<String> shown, List<String> now) {
        now.stream().filter(text -> !shown.contains(text)).forEach(text -> lines.add(label + text));
    }

    /**
     * Describes the step's new reasons or, if there are none, names the changed inputs. Input values can be entire
     * files.
     */
    private static String changed(PlannedStep before, PlannedStep after) {
        var more = after.why().stream()
                .filter(difference -> !before.why().contains(difference))
                .toList();
        return more.isEmpty() ? inputs(before, after) : Difference.sentences(more);
    }

    private static String inputs(PlannedStep before, PlannedStep after) {
        var names = new TreeSet<String>(before.inputs().keySet());
        names.addAll(after.inputs().keySet());
        names.removeIf(name -> String.valueOf(before.inputs().get(name))
                .equals(String.valueOf(after.inputs().get(name))));
        return names.isEmpty() ? Difference.sentences(after.why()) : "different " + String.join(", ", names);
    }

    private static List<String> bounded(List<String> lines) {
        if (lines.size() <= MOST_LINES) {
            return lines;
        }
        var first = new ArrayList<>(lines.subList(0, MOST_LINES));
        first.add("… and " + (lines.size() - MOST_LINES) + " more");
        return first;
    }

    private static Map<String, PlannedStep> byId(Plan plan) {
        var steps = new LinkedHashMap<String, PlannedStep>();
        plan.steps().forEach(step -> steps.put(step.id(), step));
        return steps;
    }

    private static List<String> sentences(List<Blocker> blockers) {
        return blockers.stream().map(Blocker::sentence).toList();
    }

    private static List<String> kept(Plan plan) {
        return plan.kept().stream()
                .map(kept -> kept.host() + ": " + kept.title())
                .toList();
    }

    private static String text(PlannedStep step) {
        return step.host() + ": " + step.title();
    }
}
