package dev.kubeone.steps.kubernetes.pods;

import java.util.Map;

/** Kubernetes Jobs that must succeed before a run continues. */
public interface GateJobs {

    /**
     * Creates a Job from a CronJob's template, or returns the Job that an identical call created. If that Job failed,
     * creates a new one.
     *
     * @param name the prefix of the Job's name
     */
    KubernetesJobRun start(String namespace, String cronJob, String name);

    /**
     * Like {@link #start}, for a Job whose pod runs once and can report {@link KubernetesJobRun.State#NOT_YET}.
     *
     * @param variables added to the environment of all containers
     */
    KubernetesJobRun startHook(String namespace, String cronJob, String name, Map<String, String> variables);

    /** Deletes a Job and its pods, if it exists. */
    void delete(String namespace, String name);

    /** Returns the status of a Job. */
    KubernetesJobRun find(String namespace, String name);
}
