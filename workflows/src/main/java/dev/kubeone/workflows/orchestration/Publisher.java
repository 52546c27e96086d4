package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.run.RunState;
import dev.kubeone.workflows.contract.RunAttributes;
import io.temporal.workflow.Workflow;

/**
 * Publishes a run's state to the Web UI. Current details add nothing to the history and are updated for every step.
 * Each search attribute update adds an event, so the attributes only track the state, the stage and the parked step.
 */
final class Publisher {
    private static final int KEYWORD_LENGTH = 200;

    private final RunRecord run;
    private final boolean searchable;
    private RunState state = RunState.OBSERVING;
    private String step = "";

    Publisher(RunRecord run) {
        this.run = run;
        // Attributes that were accepted at the start are registered. Upserting unregistered ones would block the run
        // indefinitely.
        this.searchable = Workflow.getTypedSearchAttributes().containsKey(RunAttributes.CLUSTER);
    }

    void publish() {
        Workflow.setCurrentDetails(DetailsText.of(run));
        var nowState = run.state();
        var nowStep = stepText(nowState);
        if (searchable && (nowState != state || !nowStep.equals(step))) {
            Workflow.upsertTypedSearchAttributes(
                    RunAttributes.STATE.valueSet(nowState.name()),
                    RunAttributes.STEP.valueSet(nowStep),
                    RunAttributes.HOSTS_DONE.valueSet(
                            nowState == RunState.OBSERVING ? 0L : DetailsTable.hostsDone(run)));
        }
        state = nowState;
        step = nowStep;
    }

    private String stepText(RunState now) {
        var text = now == RunState.NEEDS_ATTENTION ? run.steps().parked().get(0).text() : run.stage();
        return text.length() <= KEYWORD_LENGTH ? text : text.substring(0, KEYWORD_LENGTH);
    }
}
