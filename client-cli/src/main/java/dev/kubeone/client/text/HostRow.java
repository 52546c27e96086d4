package dev.kubeone.client.text;

import dev.kubeone.model.run.RunStatus;
import dev.kubeone.model.run.StepState;
import dev.kubeone.model.run.StepStatus;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/**
 * The progress of one host in a run.
 *
 * @param done the number of steps that count as progress
 * @param current the step to show, in order of precedence: parked, running, cancelled, blocked, last finished, next
 */
public record HostRow(String host, int done, int total, StepStatus current) {

    /** Returns one row per host, in the order in which the hosts appear in the run. */
    public static List<HostRow> of(RunStatus status) {
        var byHost = new LinkedHashMap<String, List<StepStatus>>();
        status.steps()
                .forEach(step -> byHost.computeIfAbsent(step.subject().row(step.host()), unknown -> new ArrayList<>())
                        .add(step));
        return byHost.entrySet().stream()
                .map(entry -> row(entry.getKey(), entry.getValue()))
                .toList();
    }

    private static HostRow row(String host, List<StepStatus> steps) {
        var done = steps.stream().filter(HostRow::counts).count();
        return new HostRow(host, (int) done, steps.size(), current(steps));
    }

    private static StepStatus current(List<StepStatus> steps) {
        var shown = steps.stream().reduce((first, second) -> rank(second) >= rank(first) ? second : first);
        var next = steps.stream().filter(step -> !counts(step)).findFirst();
        // The step that blocks a host is more informative than its last finished step.
        return next.filter(HostRow::heldBack)
                .filter(step -> shown.filter(HostRow::counts).isPresent())
                .or(() -> shown)
                .orElseThrow();
    }

    private static boolean heldBack(StepStatus step) {
        return step.state() == StepState.PENDING && !step.message().isEmpty();
    }

    private static boolean counts(StepStatus step) {
        return step.state().counts();
    }

    // Among steps of equal rank, the later one is shown.
    private static int rank(StepStatus step) {
        return switch (step.state()) {
            case PARKED -> 4;
            case RUNNING -> 3;
            case CANCELLED -> 2;
            case DONE, SKIPPED -> 1;
            case PENDING -> 0;
        };
    }
}
