package dev.kubeone.steps.kubernetes.pods;

/** Kubernetes Jobs that must succeed before a run continues. */
public interface GateJobs {

    /**
     * Creates a Job from a CronJob's template, or returns the Job that an identical call created. If that Job failed,
     * creates a new one.
     *
     * @param name the prefix of the Job's name
     */
    JobRun start(String namespace, String cronJob, String name);

    /** Returns the status of a Job. */
    JobRun find(String namespace, String name);
}
