package dev.kubeone.workflows.contract;

import dev.kubeone.model.plan.RunKind;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;

/** Names that client, worker and server share. */
public final class Names {
    /** The queue that workers with real hosts serve. */
    public static final String TASK_QUEUE = "kubeone";

    /** The queue that workers with simulated hosts serve: no run of the one kind is ever given to the other. */
    public static final String SIMULATED_TASK_QUEUE = "kubeone-simulated";

    /**
     * The longest time of one workflow task. Tasks take milliseconds; a worker that dies in one holds the run up for so
     * long, twice as long by default. Replaying the longest history has to fit in.
     */
    public static final Duration WORKFLOW_TASK_TIMEOUT = Duration.ofSeconds(5);

    private static final String SCHEDULE = "schedule/";

    private Names() {}

    /** The queue of workers of a kind. */
    public static String taskQueue(boolean simulated) {
        return simulated ? SIMULATED_TASK_QUEUE : TASK_QUEUE;
    }

    /** Type of the workflow that carries out a kind of run: "InstallWorkflow". */
    public static String workflowType(RunKind kind) {
        return kind.typePrefix() + "Workflow";
    }

    /** The kind of run that a workflow type executes, if any. */
    public static Optional<RunKind> runKind(String workflowType) {
        return Arrays.stream(RunKind.values())
                .filter(kind -> workflowType(kind).equals(workflowType))
                .findFirst();
    }

    /** Id of the workflow that holds a cluster; while it runs, no other run can start. */
    public static String clusterWorkflow(String cluster) {
        return "cluster/" + cluster;
    }

    /** The cluster that a workflow locks, or "" if it locks none. */
    public static String clusterOfWorkflow(String id) {
        var prefix = clusterWorkflow("");
        return id.startsWith(prefix) ? id.substring(prefix.length()) : "";
    }

    /** Id of a run that only plans; it holds nothing. */
    public static String planWorkflow(String cluster, String unique) {
        return "plan/" + cluster + "/" + unique;
    }

    /** Id of a cluster's schedule; the runs that it starts have it with the time of the firing behind. */
    public static String schedule(String cluster) {
        return SCHEDULE + cluster;
    }

    /** The cluster of a schedule's id, or "" if it is none of ours. */
    public static String clusterOfSchedule(String id) {
        return id.startsWith(SCHEDULE) ? id.substring(SCHEDULE.length()) : "";
    }

    /** Id of a workflow that asks a worker for its public key. */
    public static String workerKeyWorkflow(String unique) {
        return "worker-key/" + unique;
    }

    /** Id of a rehearsal; it holds nothing. */
    public static String rehearsalWorkflow(String cluster, String unique) {
        return "rehearsal/" + cluster + "/" + unique;
    }

    /** Id of a workflow that sends a notice of a run; it holds nothing. */
    public static String noticeWorkflow(String cluster, String unique) {
        return "notice/" + cluster + "/" + unique;
    }

    /** Id of a workflow that fetches a kubeconfig. */
    public static String kubeconfigWorkflow(String cluster, String unique) {
        return "kubeconfig/" + cluster + "/" + unique;
    }

    /** Id of a workflow that looks at machines, or changes a MachineDeployment. */
    public static String machinesWorkflow(String cluster, String unique) {
        return "machines/" + cluster + "/" + unique;
    }
}
