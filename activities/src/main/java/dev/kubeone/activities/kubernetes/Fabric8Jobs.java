package dev.kubeone.activities.kubernetes;

import dev.kubeone.steps.kubernetes.pods.GateJobs;
import dev.kubeone.steps.kubernetes.pods.JobRun;

/** Runs the Jobs that gate a run. */
record Fabric8Jobs(ApiCalls api) implements GateJobs {
    @Override
    public JobRun start(String namespace, String cronJob, String name) {
        return api.call(
                "start a Job from CronJob " + namespace + "/" + cronJob,
                client -> new JobsFromCronJobs(client, namespace).start(cronJob, name));
    }

    @Override
    public JobRun find(String namespace, String name) {
        return api.call(
                "check Job " + namespace + "/" + name, client -> new JobsFromCronJobs(client, namespace).check(name));
    }
}
