package dev.kubeone.model.plan;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;

/** Builds the stages of work in batches, with a gate after each batch. Has no side effects. */
public record BatchStages(BatchPolicy batchPolicy) {
    /**
     * @param of the title of the work, such as "Upgrade workers"
     * @param lanes one lane per worker
     * @param gate the unnumbered step to run between batches
     */
    public List<Stage> of(String of, List<Lane> lanes, PlannedStep gate) {
        return of(of, lanes, List.of(gate));
    }

    /** Builds the stages with several sequential gate steps between batches. */
    public List<Stage> of(String of, List<Lane> lanes, List<PlannedStep> gates) {
        return of(of, lanes, gates, 0);
    }

    /** Regroups the remaining batches using this policy's limits. Other stages are unchanged. */
    public List<Stage> recut(List<Stage> left) {
        var recut = new ArrayList<Stage>();
        var cut = new LinkedHashSet<String>();
        for (var stage : left) {
            var part = stage.part();
            if (part.kind() == Part.Kind.BATCH && cut.add(part.of())) {
                recut.addAll(of(part.of(), lanes(part, left), gates(part, left), part.number() - 1));
            } else if (part.kind() != Part.Kind.BATCH && !cut.contains(part.of())) {
                recut.add(stage);
            }
        }
        return recut;
    }

    private List<Stage> of(String of, List<Lane> lanes, List<PlannedStep> gates, int begun) {
        var byHost = new LinkedHashMap<String, Lane>();
        lanes.forEach(lane -> byHost.put(lane.host(), lane));
        var batches = batchPolicy.batches(List.copyOf(byHost.keySet()), begun);
        var stages = new ArrayList<Stage>();
        for (var n = 0; n < batches.size(); n++) {
            var number = begun + n + 1;
            var name = "batch " + number + " of " + (begun + batches.size());
            stages.add(new Stage(
                    of + ", " + name,
                    batches.get(n).stream().map(byHost::get).toList(),
                    new Part(Part.Kind.BATCH, of, number)));
            stages.add(new Stage(
                    "Check workloads after " + name,
                    List.of(new Lane("workloads", numbered(gates, number, "after " + name))),
                    new Part(Part.Kind.GATE, of, number)));
        }
        return stages;
    }

    private static List<Lane> lanes(Part work, List<Stage> left) {
        return left.stream()
                .filter(stage ->
                        stage.part().kind() == Part.Kind.BATCH && stage.part().sameWork(work))
                .flatMap(stage -> stage.lanes().stream())
                .toList();
    }

    private static List<PlannedStep> numbered(List<PlannedStep> gates, int number, String why) {
        return gates.stream().map(gate -> gate.numbered(number, why)).toList();
    }

    private static List<PlannedStep> gates(Part work, List<Stage> left) {
        return left.stream()
                .filter(stage ->
                        stage.part().kind() == Part.Kind.GATE && stage.part().sameWork(work))
                .filter(stage -> stage.part().number() >= work.number())
                .map(stage -> stage.lanes().get(0).steps().stream()
                        .map(PlannedStep::withoutNumber)
                        .toList())
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("batch is not followed by a gate"));
    }
}
