package dev.kubeone.workflows.contract;

import dev.kubeone.model.messages.ScheduleUpdateRequest;
import io.temporal.activity.ActivityInterface;

/**
 * Keeps a cluster's schedule consistent with its runs. Each activity reads the request of the workflow that
 * calls it from the Temporal server. None of them touches a host.
 */
@ActivityInterface
public interface ScheduleActivities {
    /** For a firing: whether a run of its cluster is open. */
    boolean isClusterLocked();

    /** For a run that a firing started: why its manifest is outdated, or "" if it is current. */
    String checkSchedule();

    /** Marks the schedule as outdated, unless it has this run's manifest and files. Does nothing without a schedule. */
    void markScheduleOutdated();

    /** Copies this run's manifest and files to the schedule. Returns false if the schedule was not updated. */
    boolean updateSchedule(ScheduleUpdateRequest request);
}
