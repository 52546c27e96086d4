package dev.kubeone.model.rehearsal;

import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.run.RunState;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a run on simulated hosts. All times are simulated and exclude time spent waiting for an operator.
 *
 * @param from the initial version of the simulated cluster, or "" if there was no cluster
 * @param to the desired version
 * @param observed whether the plan is based on facts from the real hosts
 * @param basis a user-facing description of how the simulated cluster was set up
 * @param planHash equal to the hash of the real plan if {@code observed} is true
 * @param startsAtMs the simulated start time, in epoch milliseconds
 * @param end the final state, or the state in which the run was permanently blocked
 * @param failure why the run did not succeed, or null
 * @param stages in execution order
 * @param waits waits for gates and maintenance windows
 * @param questions prompts for an operator
 * @param blockers why the run would be refused
 * @param durationMs the total duration
 * @param windowMs the part of the duration spent waiting for maintenance windows
 */
@RecordBuilder
public record Rehearsal(
        String cluster,
        RunKind kind,
        String from,
        String to,
        boolean observed,
        String basis,
        String planHash,
        long startsAtMs,
        RunState end,
        @Nullable Failure failure,
        List<RehearsedStage> stages,
        List<Wait> waits,
        List<Question> questions,
        List<Blocker> blockers,
        List<String> warnings,
        long durationMs,
        long windowMs) {

    public Rehearsal {
        stages = List.copyOf(stages);
        waits = List.copyOf(waits);
        questions = List.copyOf(questions);
        blockers = List.copyOf(blockers);
        warnings = List.copyOf(warnings);
    }

    /** The duration excluding waits for maintenance windows. */
    public long workMs() {
        return durationMs - windowMs;
    }

    public enum WaitKind {
        GATE,
        WINDOW
    }

    /** @param what a user-facing description of the wait */
    public record Wait(WaitKind kind, String what, long fromMs, long untilMs) {}

    /**
     * @param asks what the run reported that it was waiting for
     * @param answer the command that responds to the prompt
     * @param assumed the response that the rehearsal used to continue
     */
    public record Question(long atMs, String asks, String answer, String assumed) {}
}
