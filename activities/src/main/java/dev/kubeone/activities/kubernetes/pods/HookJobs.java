package dev.kubeone.activities.kubernetes.pods;

import dev.kubeone.model.manifest.Hooks;
import dev.kubeone.steps.kubernetes.pods.KubernetesJobRun;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What distinguishes the Job of a hook: it has variables, its pod runs once, and its exit code counts. */
final class HookJobs {
    private static final String LABEL = "kubeone.io/hook";

    private HookJobs() {}

    /** Changes the Job and returns it. */
    static Job from(Job job, Map<String, String> variables) {
        job.getMetadata().getLabels().put(LABEL, "true");
        job.getSpec().setBackoffLimit(0);
        var pod = job.getSpec().getTemplate().getSpec();
        pod.setRestartPolicy("Never");
        Stream.concat(pod.getInitContainers().stream(), pod.getContainers().stream())
                .forEach(container -> {
                    // They come first, so that the template's own variables can refer to them.
                    var environment = new ArrayList<EnvVar>();
                    variables.forEach(
                            (name, value) -> environment.add(new EnvVar(name, value.replace("$", "$$"), null)));
                    container.getEnv().stream()
                            .filter(own -> !variables.containsKey(own.getName()))
                            .forEach(environment::add);
                    container.setEnv(environment);
                });
        return job;
    }

    /** Returns how a failed Job exited, if it is a hook and its pod still exists. */
    static Optional<KubernetesJobRun> exit(KubernetesClient client, Job job) {
        if (!job.getMetadata().getLabels().containsKey(LABEL)) {
            return Optional.empty();
        }
        var pods = client.pods()
                .inNamespace(job.getMetadata().getNamespace())
                .withLabelSelector(job.getSpec().getSelector())
                .list()
                .getItems();
        return pods.stream()
                .flatMap(pod -> Stream.concat(
                        pod.getStatus().getInitContainerStatuses().stream(),
                        pod.getStatus().getContainerStatuses().stream()))
                .flatMap(container -> Stream.ofNullable(container.getState().getTerminated()))
                .map(ContainerStateTerminated::getExitCode)
                .filter(code -> code != 0)
                .min(Comparator.comparing(code -> code == Hooks.NOT_YET))
                .map(code -> new KubernetesJobRun(
                        job.getMetadata().getName(),
                        code == Hooks.NOT_YET ? KubernetesJobRun.State.NOT_YET : KubernetesJobRun.State.FAILED,
                        "its pod exited with code " + code));
    }
}
