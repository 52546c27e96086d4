package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.fleet.Survey;
import dev.kubeone.workflows.contract.FleetActivities;
import io.temporal.workflow.Async;
import io.temporal.workflow.Workflow;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Keeps the holds of a rollout's clusters current. A survey also makes the worker authorize the rollout's signer again. */
final class FleetSurveys {
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    /** Temporal Cloud bills every attempt and query, and a run can be parked for days. */
    private static final Duration LONGEST_INTERVAL = Duration.ofMinutes(1);

    private final FleetTask task = new FleetTask();
    private List<FleetMember> watched = List.of();
    private @Nullable Failure refusal;

    FleetTask task() {
        return task;
    }

    /** Why the last survey failed. No cluster starts until it is {@linkplain #retry retried}. */
    Optional<Failure> refusal() {
        return Optional.ofNullable(refusal);
    }

    void retry() {
        refusal = null;
    }

    /** Blocks until the holds of these clusters are current. */
    void refresh(List<FleetMember> members) {
        start(members, false);
        while (task.busy()) {
            Workflow.await(task::ready);
            task.advance();
        }
    }

    /** Follows these clusters in the background. Each change adds to the history, so pass only those whose change matters. */
    void watch(List<FleetMember> members) {
        if (members.isEmpty() || refusal != null) {
            task.abandon();
        } else if (!task.busy() || !members.equals(watched)) {
            start(members, true);
        }
    }

    private void start(List<FleetMember> members, boolean untilChanged) {
        var sites = new TreeMap<String, String>();
        var known = new TreeMap<String, Survey.Hold>();
        for (var member : members) {
            sites.put(member.name(), member.site());
            member.hold().ifPresent(hold -> known.put(member.name(), hold));
        }
        var request = new Survey.Request(sites, new Survey(known), untilChanged);
        var activities = Workflow.newActivityStub(
                FleetActivities.class,
                StepOptions.polling(
                        "fleet: check sites, locks and runs",
                        Workflow.getInfo().getTaskQueue(),
                        INTERVAL,
                        LONGEST_INTERVAL));
        watched = members;
        task.start(
                () -> Async.function(activities::surveyClusters, request),
                survey -> members.stream()
                        .filter(member -> member.idle() || member.working())
                        .forEach(member -> member.hold(survey.holds().get(member.name()))),
                failure -> refusal = StepFailure.read(failure, "check the clusters", ""));
    }
}
