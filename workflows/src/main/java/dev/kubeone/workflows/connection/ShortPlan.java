package dev.kubeone.workflows.connection;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kubeone.model.plan.Plan;

/**
 * A step that is like an earlier one names it, and says only what differs; what hosts have already is listed by the hosts that
 * have the same.
 */
final class ShortPlan {
    private static final String KEPT = "kept";

    private ShortPlan() {}

    static void shorten(Plan plan, ObjectNode tree) {
        new StepDeltaEncoding().shorten(tree, plan.steps().iterator());
        if (tree.get(KEPT) instanceof ArrayNode kept) {
            tree.set(KEPT, KeptStepsEncoding.shorten(kept));
        }
    }

    static void expand(ObjectNode tree) {
        new StepDeltaEncoding().expand(tree);
        if (tree.get(KEPT) instanceof ArrayNode kept) {
            tree.set(KEPT, KeptStepsEncoding.expand(kept));
        }
    }
}
