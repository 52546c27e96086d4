package dev.kubeone.activities.run;

import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.threads.Daemons;
import dev.kubeone.steps.plan.Fault;
import dev.kubeone.steps.step.StepTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds the faults of a step's host to what the step reports while it waits, and when it fails. */
final class StepDiagnosis {
    /** Most waits on a healthy host are shorter. */
    private static final Duration FIRST_AFTER = Duration.ofSeconds(15);

    /** The processes that a step restarts are back within this time on a healthy host. */
    private static final Duration RESTART_TAKES = Duration.ofMinutes(2);

    private static final Duration INTERVAL = Duration.ofSeconds(20);

    /** Each attempt to observe a host that is down delays the step by a timeout. */
    private static final Duration INTERVAL_IF_UNKNOWN = Duration.ofMinutes(2);

    private static final Duration CURRENT_FOR = Duration.ofSeconds(3);

    private final Supplier<List<Fault>> observer;
    private final boolean needsNode;
    private final StepTime time;
    private final Instant overdueAt;
    private volatile Instant observedAt = Instant.MIN;
    private volatile List<Fault> faults = List.of();
    private CompletableFuture<?> background = CompletableFuture.completedFuture(null);

    /**
     * @param needsNode see {@link dev.kubeone.steps.step.Step#needsNode}
     * @param interrupts whether the step itself stops or starts services on the host
     */
    StepDiagnosis(Supplier<List<Fault>> observer, boolean needsNode, boolean interrupts, StepTime time) {
        this.observer = observer;
        this.needsNode = needsNode;
        this.time = time;
        this.overdueAt = interrupts ? time.now().plus(RESTART_TAKES) : Instant.MIN;
    }

    List<Fault> current() {
        return notOlderThan(CURRENT_FOR);
    }

    /** Returns the faults to show with a wait that began at this time. */
    List<Fault> duringWait(Instant began) {
        if (time.now().isBefore(began.plus(FIRST_AFTER))) {
            return List.of();
        }
        return unexpected(notOlderThan(interval()));
    }

    /** For a thread that follows a job, which must keep sending heartbeats to the host. */
    void refreshInBackground() {
        if (background.isDone() && isOlderThan(interval())) {
            background.join();
            background = CompletableFuture.runAsync(() -> notOlderThan(interval()), new Daemons("diagnosis")::start);
        }
    }

    List<Fault> latest() {
        return unexpected(faults);
    }

    /** A fault that may pass by itself is part of a restart until that is overdue. */
    private List<Fault> unexpected(List<Fault> found) {
        var overdue = !time.now().isBefore(overdueAt);
        return found.stream()
                .filter(fault -> overdue || fault.kind() == Fault.Kind.FATAL)
                .toList();
    }

    private Duration interval() {
        return !faults.isEmpty() && certain(faults).isEmpty() ? INTERVAL_IF_UNKNOWN : INTERVAL;
    }

    /** @throws OperatorException if the wait cannot succeed with these faults */
    void requirePossible(String what, String obstacle, List<Fault> found) {
        if (needsNode && found.stream().anyMatch(fault -> fault.kind() == Fault.Kind.FATAL)) {
            throw new OperatorException(explained(
                    new Failure(FailureKind.WAITING_FOR_DECISION, "wait for " + what, "", obstacle, "then retry"),
                    found));
        }
    }

    Failure explained(Failure failure) {
        return Thread.currentThread().isInterrupted() ? failure : explained(failure, current());
    }

    /** Other steps, such as those of a restore, stop services on purpose. The advice to start them would be wrong. */
    private Failure explained(Failure failure, List<Fault> found) {
        var remedies = certain(found).stream()
                .map(fault -> fault.problem().next())
                .filter(next -> needsNode && !failure.next().contains(next));
        var next = Stream.concat(remedies, Stream.of(failure.next())).distinct().collect(Collectors.joining("; "));
        return new Failure(failure.kind(), failure.what(), failure.where(), appended(failure.why(), found), next);
    }

    /** Appends the faults that the text does not name yet. */
    static String appended(String text, List<Fault> found) {
        var more = certain(found).stream()
                .filter(fault -> !text.contains(fault.problem().why()))
                .toList();
        return more.isEmpty()
                ? text
                : text + "; found on the host: " + Fault.combined(more).why();
    }

    private static List<Fault> certain(List<Fault> found) {
        return found.stream()
                .filter(fault -> fault.kind() != Fault.Kind.UNKNOWN)
                .toList();
    }

    private boolean isOlderThan(Duration age) {
        return observedAt.plus(age).isBefore(time.now());
    }

    private synchronized List<Fault> notOlderThan(Duration age) {
        if (isOlderThan(age)) {
            faults = observer.get();
            observedAt = time.now();
        }
        return faults;
    }
}
