package dev.kubeone.activities.kubernetes.pods;

import dev.kubeone.activities.kubernetes.api.ApiNames;
import dev.kubeone.steps.kubernetes.pods.Probes;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Manages one small pod per node, whose network namespace is used to run checks. The pods need only the sandbox image.
 */
public record ProbePods(KubernetesClient client) {
    private static final int GONE_SECONDS = 30;

    static Pod pod(String node, String image) {
        return new PodBuilder()
                .withNewMetadata()
                .withName(name(node))
                .withNamespace(ApiNames.SYSTEM)
                .addToLabels("app.kubernetes.io/managed-by", "kubeone")
                .endMetadata()
                .withNewSpec()
                .withNodeName(node)
                .withRestartPolicy("Never")
                .withTerminationGracePeriodSeconds(0L)
                .withAutomountServiceAccountToken(false)
                .addNewToleration()
                .withOperator("Exists")
                .endToleration()
                .addNewContainer()
                .withName("probe")
                .withImage(image)
                .withImagePullPolicy("IfNotPresent")
                .endContainer()
                .endSpec()
                .build();
    }

    String start(String node, String image) {
        var resource = client.resource(pod(node, image));
        var present = resource.get();
        if (present != null && ended(present)) {
            // A terminated pod, such as an evicted one, never runs again.
            resource.withGracePeriod(0).delete();
            resource.waitUntilCondition(Objects::isNull, GONE_SECONDS, TimeUnit.SECONDS);
        } else if (present != null && present.getMetadata().getDeletionTimestamp() == null) {
            return present.getMetadata().getUid();
        }
        return resource.create().getMetadata().getUid();
    }

    Optional<String> whyNotRunning(String node) {
        var pod =
                client.pods().inNamespace(ApiNames.SYSTEM).withName(name(node)).get();
        if (pod == null) {
            return Optional.of("the pod does not exist");
        }
        return runs(pod) ? Optional.empty() : Optional.of(state(pod));
    }

    /** Whether the kubelet has reported a status. */
    static boolean seen(Pod pod) {
        return pod.getStatus().getStartTime() != null
                || !"Pending".equals(pod.getStatus().getPhase());
    }

    static boolean runs(Pod pod) {
        return "Running".equals(pod.getStatus().getPhase());
    }

    /** Describes the pod's phase and the reason that the kubelet reports. */
    String state(Pod pod) {
        var status = pod.getStatus();
        var reported = Stream.of(status.getReason(), status.getMessage())
                .filter(Objects::nonNull)
                .collect(Collectors.joining(": "));
        var why = Optional.of(reported)
                .filter(text -> !text.isEmpty())
                .or(() -> new PodDiagnosis(client).lastWarning(pod, "").map(warning -> cause(pod, warning)))
                .or(() -> status.getContainerStatuses().stream()
                        .filter(each -> each.getState().getWaiting() != null)
                        .map(each -> each.getState().getWaiting().getReason())
                        .findFirst());
        return "the pod is " + status.getPhase()
                + why.map(reason -> " (" + PodDiagnosis.brief(reason) + ")").orElse("");
    }

    private String cause(Pod pod, Event warning) {
        return "NetworkNotReady".equals(warning.getReason())
                ? new PodDiagnosis(client)
                        .inHostNetwork(pod.getSpec().getNodeName())
                        .map(why -> "no pod network yet; " + why)
                        .orElse(warning.getMessage())
                : warning.getMessage();
    }

    public static boolean ended(Pod pod) {
        var phase = pod.getStatus().getPhase();
        return "Failed".equals(phase) || "Succeeded".equals(phase);
    }

    List<?> delete(String node) {
        return client.pods()
                .inNamespace(ApiNames.SYSTEM)
                .withName(name(node))
                .withGracePeriod(0)
                .delete();
    }

    private static String name(String node) {
        return Probes.NAME + node;
    }
}
