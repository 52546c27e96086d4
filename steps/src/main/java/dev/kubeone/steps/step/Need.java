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
 * Builds a planned step, readably: {@code Need.of(this, host, differences).inputs(new Inputs(…)).planned()}.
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

    /** @param differences all that the step is needed for, at least one */
    public static <I extends Record> Need<I> of(HostStep<I> step, HostView host, List<Difference> differences) {
        var subject = host.controlPlane() ? Subject.controlPlane(host.name()) : Subject.worker(host.name());
        return new Need<>(step, step.title(), host.name(), subject, differences);
    }

    public static <I extends Record> Need<I> of(HostStep<I> step, HostView host, Difference... differences) {
        return of(step, host, List.of(differences));
    }

    /** A step that is needed for a reason that is no value. */
    public static <I extends Record> Need<I> of(HostStep<I> step, HostView host, String because) {
        return of(step, host, Difference.because(because));
    }

    /** @param differences all that the step is needed for, at least one */
    public static <I extends Record> Need<I> of(ClusterStep<I> step, List<Difference> differences) {
        return new Need<>(step, step.title(), PlannedStep.CLUSTER, Subject.WHOLE_CLUSTER, differences);
    }

    public static <I extends Record> Need<I> of(ClusterStep<I> step, Difference... differences) {
        return of(step, List.of(differences));
    }

    /** A step that is needed for a reason that is no value. */
    public static <I extends Record> Need<I> of(ClusterStep<I> step, String because) {
        return of(step, Difference.because(because));
    }

    /** Says what the step is about, where that is not its host or the whole cluster. */
    public Need<I> about(Subject other) {
        subject = other;
        return this;
    }

    /** Says what this step does where others of its name do something else. */
    public Need<I> title(String other) {
        title = other;
        return this;
    }

    public Need<I> inputs(I record) {
        inputs.putAll(InputCodec.write(record));
        return this;
    }

    /** Overrides {@link StepPolicy#DEFAULT}. */
    public Need<I> policy(int timeoutSeconds, int attempts, boolean skippable) {
        policy = new StepPolicy(timeoutSeconds, attempts, skippable, false);
        return this;
    }

    /** Says that a cancel interrupts the step: it waits for others, and what it has done so far is undone. */
    public Need<I> interruptible() {
        policy = new StepPolicy(policy.timeoutSeconds(), policy.attempts(), policy.skippable(), true);
        return this;
    }

    /** Says that a service on the host may stop answering while the step runs. */
    public Need<I> mayInterrupt() {
        return mayInterrupt(true);
    }

    /** The same where that depends. */
    public Need<I> mayInterrupt(boolean whether) {
        mayInterrupt = whether;
        return this;
    }

    /** Says that a person may force the step while it is parked. */
    public Need<I> mayBeForced() {
        inputs.put(PlannedStep.FORCE, "");
        return this;
    }

    /** Tells this step from others of its name on the same host in the same plan; part of its id. */
    public Need<I> after(String what) {
        after = what.isEmpty() ? "" : "/" + what.replace(' ', '-');
        return this;
    }

    /** The id of a host's only step of its name in a plan. */
    public static String id(String host, HostStep<?> step) {
        return host + "/" + step.name();
    }

    public Optional<PlannedStep> planned() {
        return Optional.of(PlannedStepBuilder.builder()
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
