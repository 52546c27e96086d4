package dev.kubeone.client.text;

import dev.kubeone.client.terminal.Colors;
import dev.kubeone.model.messages.ObjectSource;
import dev.kubeone.model.plan.Count;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes a step that applies Kubernetes objects: the objects and the fields that change. */
final class ObjectsText {
    /** The maximum number of objects that are named after each verb. */
    private static final int NAMED = 8;

    private ObjectsText() {}

    /** Returns whether the step applies objects. */
    static boolean applies(PlannedStep step) {
        return !step.inputs().getOrDefault(ObjectSource.OBJECTS, "").isEmpty();
    }

    /** Returns a one-line summary, such as "creates Job shop/seed; changes ConfigMap shop/web, Deployment shop/web". */
    static String reason(PlannedStep step) {
        var ofObjects =
                step.differences().stream().filter(ObjectsText::isOfObject).toList();
        if (ofObjects.isEmpty()) {
            return step.reason() + "; " + Count.of(objects(step).size(), "object");
        }
        var changes = ofObjects.stream()
                .filter(each -> !leaves(each) && !arrives(each))
                .toList();
        return Stream.of(
                        named("deletes ", ofObjects.stream().filter(ObjectsText::leaves)),
                        named("creates ", ofObjects.stream().filter(ObjectsText::arrives)),
                        changes.size() == 1
                                ? Stream.of(changes.get(0).sentence())
                                : named("changes ", changes.stream()),
                        step.differences().stream()
                                .filter(each -> each.path().isEmpty())
                                .map(Difference::sentence))
                .flatMap(parts -> parts)
                .collect(Collectors.joining("; "));
    }

    private static Stream<String> named(String verb, Stream<Difference> differences) {
        var names = differences.map(ObjectsText::object).distinct().toList();
        return names.isEmpty() ? Stream.of() : Stream.of(verb + HostNames.text(names, ", ", NAMED, "objects"));
    }

    private static boolean leaves(Difference difference) {
        return difference.equals(Difference.unwanted(object(difference)));
    }

    private static boolean arrives(Difference difference) {
        return difference.equals(Difference.missing(object(difference)));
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
