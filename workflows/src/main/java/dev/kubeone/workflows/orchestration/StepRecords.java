package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.messages.CarriedStep;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.run.StepState;
import dev.kubeone.model.run.StepStatus;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The execution state of all steps in plan order, and the quarantined hosts. */
final class StepRecords {
    private final Map<String, StepRecord> byId = new LinkedHashMap<>();
    private final Map<String, Failure> quarantined = new LinkedHashMap<>();

    /** Resets the records to the steps of a plan, all pending. */
    void begin(Plan plan) {
        byId.clear();
        plan.steps().forEach(step -> byId.put(step.id(), new StepRecord(step)));
    }

    /** Applies a regrouped plan. Steps keep their state, and gates are added or removed with their batches. */
    void recut(Plan plan) {
        var known = new LinkedHashMap<>(byId);
        byId.clear();
        plan.steps().forEach(step -> byId.put(step.id(), known.getOrDefault(step.id(), new StepRecord(step))));
    }

    /** Restores the state from an earlier history. Call after {@link #begin}. */
    void restore(List<CarriedStep> carried, Map<String, Failure> without) {
        carried.forEach(step -> get(step.id()).restore(step));
        quarantined.putAll(without);
    }

    /** Returns the steps that are not in their initial state. */
    List<CarriedStep> carried() {
        return byId.values().stream()
                .filter(step -> !step.untouched())
                .map(StepRecord::carried)
                .toList();
    }

    Collection<StepRecord> all() {
        return byId.values();
    }

    StepRecord get(String id) {
        return find(id).orElseThrow();
    }

    Optional<StepRecord> find(String id) {
        return Optional.ofNullable(byId.get(id));
    }

    /** Returns an unfinished step in another lane that this step depends on. */
    Optional<StepRecord> heldBackBy(StepRecord step) {
        return step.step().after().stream()
                .map(byId::get)
                .filter(other -> other != null && !other.over())
                .findFirst();
    }

    List<StepRecord> parked() {
        return inState(StepState.PARKED);
    }

    List<StepRecord> inState(StepState wanted) {
        return byId.values().stream().filter(step -> step.state() == wanted).toList();
    }

    /** Quarantines a worker and skips its unfinished steps. */
    void quarantine(String host, Failure why) {
        quarantined.put(host, why);
        on(host, step -> !step.over()).forEach(step -> step.quarantine(why, RunRecord.now()));
    }

    /** Lifts a worker's quarantine and requeues its skipped steps. */
    void readmit(String host) {
        quarantined.remove(host);
        on(host, StepRecord::quarantined).forEach(step -> step.retry(RunRecord.now()));
    }

    private Stream<StepRecord> on(String host, Predicate<StepRecord> which) {
        return byId.values().stream()
                .filter(step -> step.step().host().equals(host))
                .filter(which);
    }

    /** Returns the quarantined workers and their failures. */
    Map<String, Failure> quarantined() {
        return quarantined;
    }

    /** Cancels all unfinished steps. */
    void cancelRest() {
        byId.values().stream().filter(step -> !step.over()).forEach(step -> step.cancel(RunRecord.now()));
    }

    List<StepStatus> statuses() {
        return byId.values().stream()
                .map(step -> step.status(heldBackBy(step).map(StepRecord::text).orElse("")))
                .toList();
    }
}
