package dev.kubeone.steps.kubernetes.pods;

/** Kubernetes Jobs that say whether a run may go on. */
public interface GateJobs {

    /**
     * Makes a Job from the template of a CronJob, or finds the one that was made by the same call before. Where that has
     * failed, another is made.
     *
     * @param name what the Job's name begins with
     */
    JobRun start(String namespace, String cronJob, String name);

    /** How a Job stands. */
    JobRun find(String namespace, String name);
}
