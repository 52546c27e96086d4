package dev.kubeone.client.text;

import dev.kubeone.client.terminal.Colors;
import dev.kubeone.model.messages.ObjectSource;
import dev.kubeone.model.plan.Count;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import java.util.ArrayList;
import java.util.List;

/** Describes a step that applies Kubernetes objects: the number of objects and the fields that change. */
final class ObjectsText {
    /** The maximum number of deleted objects that are listed in full. */
    private static final int NAMED = 8;

    private ObjectsText() {}

    /** Returns whether the step applies objects. */
    static boolean applies(PlannedStep step) {
        return !step.inputs().getOrDefault(ObjectSource.OBJECTS, "").isEmpty();
    }

    /**
     * Returns a one-line summary, such as "2 of 9 objects differ: …; and 3 more". Deleted objects are always listed.
     */
    static String reason(PlannedStep step) {
        var differences = step.differences();
        var leaving = differences.stream().filter(ObjectsText::leaves).toList();
        var changes = differences.stream().filter(each -> !leaves(each)).toList();
        var all = objects(step).size() + leaving.size();
        // If a step has only one object, its field paths omit the object name.
        var differing = Math.min(
                all,
                differences.stream()
                        .filter(ObjectsText::isOfObject)
                        .map(ObjectsText::object)
                        .distinct()
                        .count());
        if (differing == 0) {
            return step.reason() + "; " + Count.of(all, "object");
        }
        var parts = new ArrayList<String>();
        if (!leaving.isEmpty()) {
            parts.add("deletes "
                    + HostNames.text(leaving.stream().map(Difference::path).toList(), ", ", NAMED, "objects"));
        }
        if (!changes.isEmpty()) {
            parts.add(changes.get(0).sentence());
        }
        if (changes.size() > 1) {
            parts.add("and " + (changes.size() - 1) + " more");
        }
        return differing + " of " + Count.of(all, "object") + (differing == 1 ? " differs: " : " differ: ")
                + String.join("; ", parts);
    }

    private static boolean leaves(Difference difference) {
        return difference.equals(Difference.unwanted(object(difference)));
    }

    /** Returns one line for each changed field and for each created or deleted object. */
    static List<String> differences(PlannedStep step, Colors ink) {
        var known =
                step.differences().stream().filter(each -> !step.reason().equals(each.sentence()) || isOfObject(each));
        var lines = known.map(each -> mark(each, ink) + " " + text(each)).toList();
        return (lines.isEmpty() ? objects(step).stream().map(key -> ink.good("+") + " " + key) : lines.stream())
                .map(line -> "      " + line)
                .toList();
    }

    private static List<String> objects(PlannedStep step) {
        return List.of(step.inputs().getOrDefault(ObjectSource.OBJECTS, "").split(" "));
    }

    private static String mark(Difference difference, Colors ink) {
        return difference.is().equals(Difference.ABSENT)
                ? ink.good("+")
                : difference.should().equals(Difference.ABSENT) ? ink.bad("-") : ink.attention("~");
    }

    private static String text(Difference difference) {
        if (!isOfObject(difference)) {
            return difference.sentence();
        }
        return difference.is().equals(Difference.PRESENT) || difference.should().equals(Difference.PRESENT)
                ? difference.path()
                : difference.path() + ": " + difference.is() + " → " + difference.should();
    }

    /**
     * A difference in an object has a path such as "Deployment kube-system/coredns: spec.replicas". A difference in a
     * whole set has a digest.
     */
    private static boolean isOfObject(Difference difference) {
        return !difference.path().isEmpty() && !difference.is().startsWith("sha256:");
    }

    private static String object(Difference difference) {
        var colon = difference.path().indexOf(": ");
        return colon < 0 ? difference.path() : difference.path().substring(0, colon);
    }
}
