package dev.kubeone.model.plan;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A retryable unit of work on one host or on the whole cluster.
 *
 * @param id unique within a plan and stable across plans, such as "cp-1/KubeadmInit"; part of the job ID on the host
 * @param name the step name, which is also its activity type, such as "KubeadmInit"
 * @param host the display name of the target host, or {@link #CLUSTER}
 * @param title a verb phrase that describes the step, such as "kubeadm init"
 * @param reason why the step is needed; defaults to a one-line summary of the differences
 * @param inputs all parameters, sorted; contains secret references but never secret values
 * @param policy the timeout, the number of attempts, and whether the step can be skipped
 * @param mayInterrupt whether the step can interrupt a service on the host
 * @param after IDs of steps in other lanes of the stage that must finish first
 * @param differences the differences that the step resolves
 */
@RecordBuilder
public record PlannedStep(
        String id,
        String name,
        String host,
        String title,
        String reason,
        Map<String, String> inputs,
        StepPolicy policy,
        boolean mayInterrupt,
        List<String> after,
        StepKind kind,
        Subject subject,
        List<Difference> differences) {

    /** The host value for steps that operate on the cluster through its API. */
    public static final String CLUSTER = "cluster";

    /** The input of a step that can be forced while parked. Its value is the user who forced it, or "". */
    public static final String FORCE = "FORCE";

    public PlannedStep {
        inputs = Collections.unmodifiableMap(new TreeMap<>(inputs));
        after = List.copyOf(after);
        differences = List.copyOf(differences);
        reason = reason.isEmpty() ? Difference.sentences(differences) : reason;
    }

    /** Whether the reason can be derived from the differences, in which case the history can omit it. */
    public boolean explainedByDifferences() {
        return reason.equals(Difference.sentences(differences));
    }

    /** Returns the differences, or the reason as a single difference if there are none. */
    public List<Difference> why() {
        return differences.isEmpty() ? List.of(Difference.because(reason)) : differences;
    }

    /** Whether the step makes no changes and only blocks later steps. */
    public boolean gate() {
        return kind == StepKind.GATE;
    }

    /** Whether an operator can force the step. */
    public boolean mayBeForced() {
        return inputs.containsKey(FORCE);
    }

    /** Returns a copy that is marked as forced by the given user. */
    public PlannedStep forcedBy(String who) {
        var changed = new TreeMap<>(inputs);
        changed.put(FORCE, who);
        return toBuilder().inputs(changed).build();
    }

    /** Returns a copy for an intermediate upgrade version, with a distinct ID and title. */
    public PlannedStep passing(String version) {
        return toBuilder()
                .id(id + "/" + version)
                .title(title + " (" + version + ")")
                .build();
    }

    /** Returns a numbered copy, for a step that occurs several times in a plan. */
    PlannedStep numbered(int number, String why) {
        return toBuilder().id(id + "-" + number).reason(why).build();
    }

    PlannedStep withoutNumber() {
        return toBuilder().id(id.substring(0, id.lastIndexOf('-'))).build();
    }

    /** Returns a copy that starts only after the given steps have finished. */
    public PlannedStep startingAfter(List<String> ids) {
        return toBuilder().after(ids).build();
    }

    public PlannedStepBuilder toBuilder() {
        return PlannedStepBuilder.builder(this);
    }
}
