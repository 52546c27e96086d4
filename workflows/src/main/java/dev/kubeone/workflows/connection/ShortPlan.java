package dev.kubeone.workflows.connection;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kubeone.model.plan.Plan;

/**
 * Compact encoding of a plan. A step that resembles an earlier one is stored as a reference and a delta, and up-to-date
 * steps are grouped by the hosts that share them.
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
