package dev.kubeone.workflows.schedules;

import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.workflows.contract.Names;
import dev.kubeone.workflows.contract.ObservationActivities;
import dev.kubeone.workflows.contract.ScheduleActivities;
import dev.kubeone.workflows.trust.RunStart;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.api.history.v1.HistoryEvent;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowExecutionMetadata;
import io.temporal.common.metadata.POJOActivityInterfaceMetadata;
import io.temporal.common.metadata.POJOActivityMethodMetadata;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds out whether a schedule of an earlier release is outdated. The workers of those releases did not mark schedules, so
 * the only evidence is the runs that the server still retains.
 */
record UntrackedRuns(WorkflowClient client) {
    private static final Set<String> NOT_STEPS = Stream.of(ObservationActivities.class, ScheduleActivities.class)
            .flatMap(type -> POJOActivityInterfaceMetadata.newInstance(type).getMethodsMetadata().stream())
            .map(POJOActivityMethodMetadata::getActivityTypeName)
            .collect(Collectors.toUnmodifiableSet());

    /** Describes the last run that changed the cluster since the schedule was created, if its manifest differs. */
    Optional<String> superseding(StoredSchedule schedule) {
        var query = "WorkflowId = '%s' AND WorkflowType != '%s' AND StartTime > '%s'"
                .formatted(
                        Names.clusterWorkflow(schedule.cluster()).replace("'", "\\'"),
                        Names.workflowType(RunKind.RECONCILE),
                        schedule.manifestTime());
        return client.listExecutions(query)
                .filter(run -> Names.sameHosts(run.getTaskQueue(), schedule.taskQueue()))
                .sorted(Comparator.comparing(WorkflowExecutionMetadata::getStartTime)
                        .reversed())
                .map(WorkflowExecutionMetadata::getExecution)
                .filter(this::ranSteps)
                .findFirst()
                .map(run -> RunStart.read(client, run.getWorkflowId(), run.getRunId()))
                .filter(start -> !schedule.hasManifestOf(start.input(RunRequest.class)))
                .map(start -> RunName.of(start) + " changed the cluster with a different manifest");
    }

    private boolean ranSteps(WorkflowExecution run) {
        return client.streamHistory(run.getWorkflowId(), run.getRunId())
                .filter(HistoryEvent::hasActivityTaskScheduledEventAttributes)
                .map(event -> event.getActivityTaskScheduledEventAttributes().getActivityType())
                .anyMatch(type -> !NOT_STEPS.contains(type.getName()));
    }
}
