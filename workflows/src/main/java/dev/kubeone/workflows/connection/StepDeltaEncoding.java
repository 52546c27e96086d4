package dev.kubeone.workflows.connection;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.StepKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;

/**
 * Encodes each step of a plan as a delta from the first step with the same name and role. For example, {@code {"like":
 * "w-1/PrepareOs", "host": "w-7"}} is the step of w-1 applied to w-7. Other fields that differ are included, and {@code
 * null} marks a field that only the first step has.
 */
final class StepDeltaEncoding {
    private static final String LIKE = "like";
    private static final String HOST = "host";
    private static final String ID = "id";
    private static final String NAME = "name";

    private final Map<String, ObjectNode> first = new HashMap<>();

    /** @param steps the plan's steps, in the same order */
    void shorten(ObjectNode plan, Iterator<PlannedStep> steps) {
        eachStep(plan, step -> {
            var planned = steps.next();
            if (planned.explainedByDifferences()) {
                step.remove("reason");
            }
            // Every release derives a missing kind in this way.
            if (planned.kind() == StepKind.usualFor(planned.name())) {
                step.remove("kind");
            }
            var name = step.path(NAME).asText();
            var ofName = first.putIfAbsent(name, step);
            var ofRole = first.putIfAbsent(name + " " + step.path("subject").path("kind"), step);
            var ofInputs = first.putIfAbsent(String.join(" ", inputNames(step)), step);
            var like = ofName == null ? ofInputs : ofRole == null ? ofName : ofRole;
            return like == null ? step : shortened(like, step);
        });
    }

    /** Different steps with the same input names often have the same input values. */
    private static List<String> inputNames(ObjectNode step) {
        var names = new ArrayList<String>();
        step.path("inputs").fieldNames().forEachRemaining(names::add);
        return names.size() > 1 ? names : List.of(step.path(ID).asText());
    }

    void expand(ObjectNode plan) {
        eachStep(plan, step -> {
            var whole = step.has(LIKE) ? expanded(named(step.get(LIKE).asText()), step) : step;
            first.putIfAbsent(whole.path(ID).asText(), whole);
            return whole;
        });
    }

    private ObjectNode named(String id) {
        return Objects.requireNonNull(first.get(id), () -> "a step refers to " + id + ", which does not precede it");
    }

    private static void eachStep(ObjectNode plan, UnaryOperator<ObjectNode> change) {
        for (var stage : plan.path("stages")) {
            for (var lane : stage.path("lanes")) {
                if (lane.get("steps") instanceof ArrayNode steps) {
                    for (var n = 0; n < steps.size(); n++) {
                        steps.set(n, change.apply((ObjectNode) steps.get(n)));
                    }
                }
            }
        }
    }

    private static ObjectNode shortened(ObjectNode like, ObjectNode step) {
        var host = step.path(HOST).asText();
        var small = step.objectNode().put(LIKE, like.path(ID).asText()).put(HOST, host);
        return small.setAll(JsonChange.between(on(host, like), step));
    }

    private static ObjectNode expanded(ObjectNode like, ObjectNode small) {
        var whole = on(small.path(HOST).asText(), like);
        small.remove(LIKE);
        JsonChange.apply(small, whole);
        return whole;
    }

    /** Returns a copy of the step with every reference to its host replaced by the given host. */
    private static ObjectNode on(String host, ObjectNode step) {
        var from = step.path(HOST).asText();
        var moved = step.deepCopy();
        rename(moved, from, host);
        var id = step.path(ID).asText();
        if (id.startsWith(from + "/")) {
            moved.put(ID, host + id.substring(from.length()));
        }
        return moved;
    }

    private static void rename(ObjectNode node, String from, String to) {
        node.properties().forEach(field -> {
            if (field.getValue() instanceof ObjectNode inner) {
                rename(inner, from, to);
            } else if (field.getValue().isTextual()
                    && field.getValue().textValue().equals(from)) {
                field.setValue(TextNode.valueOf(to));
            }
        });
    }
}
