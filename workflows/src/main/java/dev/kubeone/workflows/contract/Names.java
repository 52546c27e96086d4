package dev.kubeone.workflows.contract;

import dev.kubeone.model.plan.RunKind;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;

/** Names shared by the client, the worker and the server. */
public final class Names {
    /** The task queue of workers that manage real hosts. */
    public static final String TASK_QUEUE = "kubeone";

    /** The task queue of workers with simulated hosts. Separate queues keep real and simulated runs apart. */
    public static final String SIMULATED_TASK_QUEUE = "kubeone-simulated";

    /**
     * The timeout of a workflow task, half of Temporal's default. Tasks take milliseconds, but a worker that dies
     * during one blocks the run for this long. It must be long enough to replay the longest history.
     */
    public static final Duration WORKFLOW_TASK_TIMEOUT = Duration.ofSeconds(5);

    /** Appended to a workflow's address in the Web UI. The default tab shows only events. */
    public static final String DETAILS_TAB = "/user-metadata";

    /** The prefix of the IDs of rollouts that only plan. */
    public static final String ROLLOUT_PLAN = "fleet-plan";

    private static final String SCHEDULE = "schedule/";
    private static final String SITE = "@";

    private Names() {}

    public static String taskQueue(boolean simulated) {
        return simulated ? SIMULATED_TASK_QUEUE : TASK_QUEUE;
    }

    /** Returns the queue for the same kind of hosts at a site, or that of the workers without one for "". */
    public static String atSite(String taskQueue, String site) {
        return taskQueue.split(SITE, -1)[0] + (site.isEmpty() ? "" : SITE + site);
    }

    /** Returns the site of a task queue, or "". */
    public static String siteOf(String taskQueue) {
        return taskQueue.contains(SITE) ? taskQueue.substring(taskQueue.indexOf(SITE) + 1) : "";
    }

    /** Whether both queues are for real hosts, or both for simulated ones. */
    public static boolean sameHosts(String taskQueue, String other) {
        return atSite(taskQueue, "").equals(atSite(other, ""));
    }

    /** Returns the workflow type for a kind of run, such as "InstallWorkflow". */
    public static String workflowType(RunKind kind) {
        return kind.typePrefix() + "Workflow";
    }

    /** The kind of run that a workflow type executes, if any. */
    public static Optional<RunKind> runKind(String workflowType) {
        return Arrays.stream(RunKind.values())
                .filter(kind -> workflowType(kind).equals(workflowType))
                .findFirst();
    }

    /** Returns the ID of the workflow that locks a cluster. No other run can start while it is open. */
    public static String clusterWorkflow(String cluster) {
        return "cluster/" + cluster;
    }

    /** The cluster that a workflow locks, or "" if it locks none. */
    public static String clusterOfWorkflow(String id) {
        var prefix = clusterWorkflow("");
        return id.startsWith(prefix) ? id.substring(prefix.length()) : "";
    }

    /** Returns the ID of a defragmentation. While it is open, the cluster's run waits. */
    public static String defragmentWorkflow(String cluster) {
        return "etcd-defragment/" + cluster;
    }

    /** Returns the ID of a change to a MachineDeployment. While it is open, the run's steps for machines wait. */
    public static String machinesChange(String cluster) {
        return "machines-change/" + cluster;
    }

    /** Returns the ID of a cluster's schedule. The IDs of its firings have the firing time appended. */
    public static String schedule(String cluster) {
        return SCHEDULE + cluster;
    }

    /** Returns the ID of a cluster's backup schedule. The IDs of its firings have the firing time appended. */
    public static String backupSchedule(String cluster) {
        return "backup-schedule/" + cluster;
    }

    /** Returns the cluster of a schedule ID, or "" if it is not a KubeOne schedule. */
    public static String clusterOfSchedule(String id) {
        return id.startsWith(SCHEDULE) ? id.substring(SCHEDULE.length()) : "";
    }

    /** Returns the ID of a notification workflow, which does not lock the cluster. */
    public static String noticeWorkflow(String cluster, String unique) {
        return "notice/" + cluster + "/" + unique;
    }

    /** Returns the ID of a fleet's rollout. Only one can be open. */
    public static String rollout(String fleet) {
        return "fleet/" + fleet;
    }

    /** Includes the rollouts that only plan. */
    public static boolean isRollout(String id) {
        return id.startsWith(rollout("")) || id.startsWith(ROLLOUT_PLAN + "/");
    }
}
