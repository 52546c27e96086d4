package dev.kubeone.workflows.contract;

import dev.kubeone.model.fleet.PlanSummary;
import dev.kubeone.model.fleet.SoakCheck;
import dev.kubeone.model.fleet.Survey;
import io.temporal.activity.ActivityInterface;

/**
 * The activities of a rollout, none of which changes anything. One that waits for a change fails with {@link #UNCHANGED} until
 * there is one. The server retries it without adding to the history, so a rollout can wait for weeks.
 */
@ActivityInterface
public interface FleetActivities {
    String UNCHANGED = "Unchanged";

    /** Runs on the workers that coordinate the rollout. */
    Survey surveyClusters(Survey.Request request);

    /** Runs at the cluster's site. */
    PlanSummary summarizePlan(PlanSummary.Request request);

    /** Runs at the cluster's site. */
    SoakCheck checkSoakingCluster(SoakCheck.Request request);
}
