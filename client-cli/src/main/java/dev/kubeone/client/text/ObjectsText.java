package dev.kubeone.client.text;

import dev.kubeone.client.console.Colors;
import dev.kubeone.model.messages.ObjectSource;
import dev.kubeone.model.plan.Count;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import java.util.ArrayList;
import java.util.List;

/** What a plan says of a step that applies objects: how many there are, and which of their fields change. */
final class ObjectsText {
    /** Of objects that are deleted, so many are named. */
    private static final int NAMED = 8;

    private ObjectsText() {}

    /** Whether its inputs name objects. */
    static boolean applies(PlannedStep step) {
        return !step.inputs().getOrDefault(ObjectSource.OBJECTS, "").isEmpty();
    }

    /**
     * In one line: "metrics-server is not applied yet; 9 objects", "2 of 9 objects differ: …; and 3 more". What is deleted is
     * named whatever else changes.
     */
    static String reason(PlannedStep step) {
        var differences = step.differences();
        var leaving = differences.stream().filter(ObjectsText::leaves).toList();
        var changes = differences.stream().filter(each -> !leaves(each)).toList();
        var all = objects(step).size() + leaving.size();
        // Fields of a step's only object stand without its name.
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
        var told = new ArrayList<String>();
        if (!leaving.isEmpty()) {
            told.add("deletes "
                    + HostNames.text(leaving.stream().map(Difference::path).toList(), ", ", NAMED, "objects"));
        }
        if (!changes.isEmpty()) {
            told.add(changes.get(0).sentence());
        }
        if (changes.size() > 1) {
            told.add("and " + (changes.size() - 1) + " more");
        }
        return differing + " of " + Count.of(all, "object") + (differing == 1 ? " differs: " : " differ: ")
                + String.join("; ", told);
    }

    private static boolean leaves(Difference difference) {
        return difference.equals(Difference.unwanted(object(difference)));
    }

    /** A line for each field that changes, and for each object that comes or goes. */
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

    /** "Deployment kube-system/coredns: spec.replicas"; that of a whole set has a digest. */
    private static boolean isOfObject(Difference difference) {
        return !difference.path().isEmpty() && !difference.is().startsWith("sha256:");
    }

    private static String object(Difference difference) {
        var colon = difference.path().indexOf(": ");
        return colon < 0 ? difference.path() : difference.path().substring(0, colon);
    }
}
