package dev.kubeone.steps.workloads;

import dev.kubeone.model.plan.Lane;
import dev.kubeone.model.plan.Part;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.Stage;
import dev.kubeone.steps.drain.DrainNode;
import dev.kubeone.steps.drain.UncordonNode;
import dev.kubeone.steps.plan.ClusterView;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Adds the workload gates between the drains that a plan has outside its batches and control plane stages, such as those that
 * repair drift, so that no operation can omit them.
 */
public final class GatesBetweenDrains {

    private static final String DRAIN = new DrainNode().name();

    /** The steps after which a drained node is in service again, or gone. */
    private static final Set<String> ENDS = Set.of(new UncordonNode().name(), "RemoveNode");

    private final ClusterView view;
    private long drainsLeft;
    private int added;

    private GatesBetweenDrains(ClusterView view, long drains) {
        this.view = view;
        this.drainsLeft = drains;
    }

    public static List<Stage> addedTo(List<Stage> stages, ClusterView view) {
        var drains = stages.stream()
                .flatMap(stage -> stage.lanes().stream())
                .flatMap(lane -> lane.steps().stream())
                .filter(step -> step.name().equals(DRAIN))
                .count();
        var gates = new GatesBetweenDrains(view, drains);
        var gated = new ArrayList<Stage>();
        for (var stage : stages) {
            var lanes = new ArrayList<Lane>();
            stage.lanes().forEach(lane -> lanes.add(gates.addedTo(lane, stage.part())));
            gated.add(new Stage(stage.title(), lanes, stage.part()));
        }
        return gated;
    }

    private Lane addedTo(Lane lane, Part part) {
        var steps = new ArrayList<PlannedStep>();
        var drained = new HashSet<String>();
        for (var step : lane.steps()) {
            steps.add(step);
            if (step.name().equals(DRAIN)) {
                drained.add(step.host());
                drainsLeft--;
            } else if (ENDS.contains(step.name())
                    && drained.remove(step.host())
                    && drainsLeft > 0
                    && !part.disturbs()) {
                steps.addAll(new BatchGates().after(view, "drain " + ++added));
            }
        }
        return new Lane(lane.title(), steps);
    }
}
