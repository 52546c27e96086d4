package dev.kubeone.steps.step;

import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.PlannedStepBuilder;
import dev.kubeone.model.plan.StepPolicy;
import dev.kubeone.model.plan.Subject;
import dev.kubeone.steps.plan.HostView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Builds a planned step: {@code Need.of(this, host, differences).inputs(new Inputs(…)).planned()}.
 *
 * @param <I> the step's inputs
 */
public final class Need<I extends Record> {
    private final Step<I> step;
    private final String host;
    private final List<Difference> differences;
    private final Map<String, String> inputs = new TreeMap<>();
    private Subject subject;
    private String title;
    private StepPolicy policy = StepPolicy.DEFAULT;
    private boolean mayInterrupt;
    private String after = "";

    private Need(Step<I> step, String title, String host, Subject subject, List<Difference> differences) {
        this.step = step;
        this.title = title;
        this.host = host;
        this.subject = subject;
        this.differences = List.copyOf(differences);
    }

    /** @param differences the reasons for the step; at least one */
    public static <I extends Record> Need<I> of(Step<I> step, HostView host, List<Difference> differences) {
        var subject = host.controlPlane() ? Subject.controlPlane(host.name()) : Subject.worker(host.name());
        return new Need<>(step, step.title(), host.name(), subject, differences);
    }

    public static <I extends Record> Need<I> of(Step<I> step, HostView host, Difference... differences) {
        return of(step, host, List.of(differences));
    }

    /** For a reason that is not a difference between values. */
    public static <I extends Record> Need<I> of(Step<I> step, HostView host, String because) {
        return of(step, host, Difference.because(because));
    }

    /** @param differences the reasons for the step; at least one */
    public static <I extends Record> Need<I> of(Step<I> step, List<Difference> differences) {
        return new Need<>(step, step.title(), PlannedStep.CLUSTER, Subject.WHOLE_CLUSTER, differences);
    }

    public static <I extends Record> Need<I> of(Step<I> step, Difference... differences) {
        return of(step, List.of(differences));
    }

    /** For a reason that is not a difference between values. */
    public static <I extends Record> Need<I> of(Step<I> step, String because) {
        return of(step, Difference.because(because));
    }

    /** Overrides the subject, which defaults to the host or the cluster. */
    public Need<I> about(Subject other) {
        subject = other;
        return this;
    }

    /** Overrides the title for this instance of the step. */
    public Need<I> title(String other) {
        title = other;
        return this;
    }

    public Need<I> inputs(I record) {
        inputs.putAll(InputCodec.write(record));
        return this;
    }

    /** Limits each attempt. This and the next three methods override {@link StepPolicy#DEFAULT}. */
    public Need<I> timeoutSeconds(int seconds) {
        policy = new StepPolicy(seconds, policy.attempts(), policy.skippable(), policy.interruptible());
        return this;
    }

    /** Sets the number of attempts before the run waits for an operator. */
    public Need<I> attempts(int number) {
        policy = new StepPolicy(policy.timeoutSeconds(), number, policy.skippable(), policy.interruptible());
        return this;
    }

    /** Lets an operator skip the step while it is parked. */
    public Need<I> skippable() {
        return skippable(true);
    }

    public Need<I> skippable(boolean whether) {
        policy = new StepPolicy(policy.timeoutSeconds(), policy.attempts(), whether, policy.interruptible());
        return this;
    }

    /** Lets a cancellation interrupt the step. Use this for steps that wait and whose changes are undone. */
    public Need<I> interruptible() {
        policy = new StepPolicy(policy.timeoutSeconds(), policy.attempts(), policy.skippable(), true);
        return this;
    }

    /** Marks that the step may interrupt a service on the host. */
    public Need<I> mayInterrupt() {
        return mayInterrupt(true);
    }

    public Need<I> mayInterrupt(boolean whether) {
        mayInterrupt = whether;
        return this;
    }

    /** Lets an operator force the step while it is parked. */
    public Need<I> mayBeForced() {
        inputs.put(PlannedStep.FORCE, "");
        return this;
    }

    /** Adds an ID suffix that distinguishes steps with the same name on the same host. */
    public Need<I> after(String what) {
        after = what.isEmpty() ? "" : "/" + what.replace(' ', '-');
        return this;
    }

    /** Returns the ID of a host step that has no suffix. */
    public static String id(String host, Step<?> step) {
        return host + "/" + step.name();
    }

    public Optional<PlannedStep> planned() {
        return Optional.of(PlannedStepBuilder.builder()
                .after(List.of())
                .id(host + "/" + step.name() + after)
                .name(step.name())
                .host(host)
                .title(title)
                .reason(Difference.sentences(differences))
                .inputs(inputs)
                .policy(policy)
                .mayInterrupt(mayInterrupt)
                .kind(step.kind())
                .subject(subject)
                .differences(differences)
                .build());
    }
}
