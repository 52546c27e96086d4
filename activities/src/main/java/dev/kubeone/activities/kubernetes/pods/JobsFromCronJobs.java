package dev.kubeone.activities.kubernetes.pods;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.steps.kubernetes.pods.KubernetesJobRun;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.JobCondition;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Creates Jobs from CronJob templates, like {@code kubectl create job --from}. */
record JobsFromCronJobs(KubernetesClient client, String namespace) {
    /** How long finished Jobs are retained for troubleshooting before Kubernetes deletes them. */
    private static final int KEPT_SECONDS = 86_400;

    private static final int MOST = 100;

    /** Attaches to the first Job in a numbered sequence that has not failed, and creates it if it does not exist. */
    KubernetesJobRun start(String cronJob, String name, UnaryOperator<Job> change) {
        for (var n = 1; n <= MOST; n++) {
            var found = find(name + "-" + n);
            if (found.isEmpty()) {
                return run(client.resource(change.apply(fromTemplate(cronJob, name + "-" + n)))
                        .create());
            }
            var run = run(found.get());
            if (run.state() != KubernetesJobRun.State.FAILED) {
                return run;
            }
        }
        throw FailureKind.KUBERNETES_API.error(
                "start a Job from CronJob " + namespace + "/" + cronJob,
                "",
                MOST + " Jobs for this gate have already failed",
                "check why the Jobs failed, then delete them");
    }

    /** Returns the Job's state. A deleted Job counts as failed. */
    KubernetesJobRun check(String name) {
        return find(name)
                .map(this::run)
                .orElseGet(() -> new KubernetesJobRun(name, KubernetesJobRun.State.FAILED, "it was deleted"));
    }

    private Optional<Job> find(String name) {
        return Optional.ofNullable(
                client.batch().v1().jobs().inNamespace(namespace).withName(name).get());
    }

    private Job fromTemplate(String cronJob, String name) {
        var template = template(cronJob).getSpec().getJobTemplate();
        var metadata = template.getMetadata();
        var spec = template.getSpec();
        return new JobBuilder()
                .withNewMetadata()
                .withName(name)
                .withNamespace(namespace)
                .withLabels(metadata == null ? null : metadata.getLabels())
                .withAnnotations(metadata == null ? null : metadata.getAnnotations())
                .addToLabels("app.kubernetes.io/managed-by", "kubeone")
                .addToAnnotations("cronjob.kubernetes.io/instantiate", "manual")
                .endMetadata()
                .withNewSpecLike(spec)
                .withTtlSecondsAfterFinished(
                        spec.getTtlSecondsAfterFinished() == null ? KEPT_SECONDS : spec.getTtlSecondsAfterFinished())
                .endSpec()
                .build();
    }

    private CronJob template(String name) {
        var found = client.batch()
                .v1()
                .cronjobs()
                .inNamespace(namespace)
                .withName(name)
                .get();
        if (found == null) {
            throw FailureKind.WAITING_FOR_DECISION.error(
                    "start a Job from CronJob " + namespace + "/" + name,
                    "",
                    "the CronJob does not exist",
                    "create it (suspended, if it should only run as a gate), then retry");
        }
        return found;
    }

    private KubernetesJobRun run(Job job) {
        var name = job.getMetadata().getName();
        var failed = condition(job, "Failed");
        if (failed.isPresent()) {
            return HookJobs.exit(client, job)
                    .orElseGet(() -> new KubernetesJobRun(
                            name,
                            KubernetesJobRun.State.FAILED,
                            failed.get().getReason() + ": " + failed.get().getMessage()));
        }
        var status = job.getStatus();
        var active = status == null || status.getActive() == null ? 0 : status.getActive();
        return condition(job, "Complete").isPresent()
                ? new KubernetesJobRun(name, KubernetesJobRun.State.SUCCEEDED, "")
                : new KubernetesJobRun(
                        name, KubernetesJobRun.State.RUNNING, active + (active == 1 ? " pod" : " pods") + " active");
    }

    private static Optional<JobCondition> condition(Job job, String type) {
        return job.getStatus() == null
                ? Optional.empty()
                : job.getStatus().getConditions().stream()
                        .filter(condition -> type.equals(condition.getType()) && "True".equals(condition.getStatus()))
                        .findFirst();
    }
}
