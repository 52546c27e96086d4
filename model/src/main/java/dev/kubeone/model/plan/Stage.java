package dev.kubeone.model.plan;

import java.util.List;

/**
 * A part of a plan that must finish before the next one starts.
 *
 * @param title such as "Join nodes"
 * @param lanes run in parallel; dependent steps share a lane or declare their dependencies
 * @param part the stage's role as a stopping point
 */
public record Stage(String title, List<Lane> lanes, Part part) {
    public Stage {
        lanes = List.copyOf(lanes);
    }

    /** Creates a stage that is not a stopping point. */
    public static Stage of(String title, List<Lane> lanes) {
        return new Stage(title, lanes, Part.NONE);
    }
}
