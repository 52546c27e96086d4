package dev.kubeone.workflows.connection;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.kubeone.model.plan.PlannedStep;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;

/**
 * Steps of one plan, told by the first of their name and role: {@code {"like": "w-1/PrepareOs", "host": "w-7"}} is what w-1 gets, done
 * on w-7. Whatever else differs stands beside; {@code null} is what only the first has.
 */
final class StepDeltaEncoding {
    private static final String LIKE = "like";
    private static final String HOST = "host";
    private static final String ID = "id";
    private static final String NAME = "name";

    private final Map<String, ObjectNode> first = new HashMap<>();

    /** @param steps the same steps, in the same order */
    void shorten(ObjectNode plan, Iterator<PlannedStep> steps) {
        eachStep(plan, step -> {
            if (steps.next().toldByDifferences()) {
                step.remove("reason");
            }
            var name = step.path(NAME).asText();
            var ofName = first.putIfAbsent(name, step);
            var ofRole = first.putIfAbsent(name + " " + step.path("subject").path("kind"), step);
            var ofInputs = first.putIfAbsent(String.join(" ", inputNames(step)), step);
            var like = ofName == null ? ofInputs : ofRole == null ? ofName : ofRole;
            return like == null ? step : shortened(like, step);
        });
    }

    /** Steps of two names that take the same inputs often have the same ones. */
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

    /** The same step of another host: wherever the first host is named, the other is. */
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
