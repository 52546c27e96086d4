package dev.kubeone.model.messages;

import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.run.Decision;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Map;

/**
 * The run state that is carried across continue-as-new when the history grows too long. No steps are running at that
 * point.
 *
 * @param runId the original run ID, which is part of job IDs on hosts
 * @param startedAtMs when the run started, in epoch milliseconds
 * @param worker the worker's facts, including the voucher that proves who started the run
 * @param walking whether the plan is approved and started, as opposed to awaiting approval
 * @param begun the number of stages that have started
 * @param inside the number of the stage in progress, or -1
 * @param stage the title of the last stage that started
 * @param planChange changes detected after the plan was shown
 * @param leaving hosts that were removed from the manifest and have steps in the plan
 * @param steps steps that were started or had a decision
 * @param quarantined workers excluded from the run, with the reason
 * @param decisions operator decisions so far
 * @param approvedParts titles of individually approved stages
 * @param pausedSinceMs epoch milliseconds, or 0
 * @param awaitsHostsSinceMs when the run started waiting for quarantined hosts, in epoch milliseconds, or 0
 * @param notified the last notification that was sent
 * @param lockEpoch that of the run's lock, or 0 if it has none
 */
@RecordBuilder
public record CarriedRun(
        String runId,
        long startedAtMs,
        WorkerFacts worker,
        boolean walking,
        int begun,
        int inside,
        String stage,
        Plan plan,
        List<String> planChange,
        List<HostConfig> leaving,
        List<CarriedStep> steps,
        Map<String, Failure> quarantined,
        List<Decision> decisions,
        List<String> approvedParts,
        long pausedSinceMs,
        long awaitsHostsSinceMs,
        String notified,
        long lockEpoch) {}
