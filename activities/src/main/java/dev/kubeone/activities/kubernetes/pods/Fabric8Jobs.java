package dev.kubeone.activities.kubernetes.pods;

import dev.kubeone.activities.kubernetes.api.ApiCalls;
import dev.kubeone.steps.kubernetes.pods.GateJobs;
import dev.kubeone.steps.kubernetes.pods.KubernetesJobRun;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Runs the Jobs that gate a run. */
public record Fabric8Jobs(ApiCalls api) implements GateJobs {
    @Override
    public KubernetesJobRun start(String namespace, String cronJob, String name) {
        return api.call(
                "start a Job from CronJob " + namespace + "/" + cronJob,
                client -> new JobsFromCronJobs(client, namespace).start(cronJob, name, UnaryOperator.identity()));
    }

    @Override
    public KubernetesJobRun startHook(String namespace, String cronJob, String name, Map<String, String> variables) {
        return api.call(
                "start a Job from CronJob " + namespace + "/" + cronJob,
                client -> new JobsFromCronJobs(client, namespace)
                        .start(cronJob, name, job -> HookJobs.from(job, variables)));
    }

    @Override
    public void delete(String namespace, String name) {
        api.call(
                "delete Job " + namespace + "/" + name,
                client -> client.batch()
                        .v1()
                        .jobs()
                        .inNamespace(namespace)
                        .withName(name)
                        .delete());
    }

    @Override
    public KubernetesJobRun find(String namespace, String name) {
        return api.call(
                "check Job " + namespace + "/" + name, client -> new JobsFromCronJobs(client, namespace).check(name));
    }
}
