package dev.kubeone.activities.kubernetes.addons;

import dev.kubeone.activities.kubernetes.addons.ReleaseDiagnosis.Reason;
import dev.kubeone.activities.kubernetes.addons.ReleaseObjects.Live;
import dev.kubeone.activities.kubernetes.pods.ContainerLogs;
import dev.kubeone.activities.kubernetes.pods.PodDiagnosis;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reports why a pod of a Helm release is not ready, and whether waiting can help. Not thread-safe. */
final class PodReasons {
    /** Covers the kubelet's second attempt to pull an image, ten seconds after its first. */
    private static final Duration PULL_GRACE = Duration.ofSeconds(15);

    private static final Set<String> STARTING = Set.of("ContainerCreating", "PodInitializing");
    private static final Set<String> PULL_FAILED = Set.of("ErrImagePull", "ImagePullBackOff");

    private final ContainerLogs logs = new ContainerLogs();

    /** The time of the first failed image pull, by pod and container. */
    private final Map<String, Long> pullFailsSince = new HashMap<>();

    /** @param owner the workload or hook that the pod belongs to */
    Optional<Reason> of(KubernetesClient client, Pod pod, Live owner) {
        if (pod.getMetadata().getDeletionTimestamp() != null
                || "Succeeded".equals(pod.getStatus().getPhase())
                || condition(pod, "Ready", "True").isPresent()) {
            return Optional.empty();
        }
        var reason = condition(pod, "PodScheduled", "False")
                .map(each ->
                        Reason.failing(each.getReason() + ": " + PodDiagnosis.brief(String.valueOf(each.getMessage()))))
                .or(() -> Stream.concat(
                                pod.getStatus().getInitContainerStatuses().stream(),
                                pod.getStatus().getContainerStatuses().stream())
                        .flatMap(status -> ofContainer(client, pod, status, owner).stream())
                        .min(Reason.GRAVEST_FIRST))
                .or(() -> new PodDiagnosis(client)
                        .lastWarning(pod, "")
                        .map(event ->
                                Reason.failing(PodDiagnosis.brief(event.getReason() + ": " + event.getMessage()))))
                .orElseGet(() -> Reason.starting("not ready"));
        return Optional.of(reason.of("pod " + pod.getMetadata().getNamespace() + "/"
                + pod.getMetadata().getName()));
    }

    private Optional<Reason> ofContainer(KubernetesClient client, Pod pod, ContainerStatus status, Live owner) {
        var state = Optional.ofNullable(status.getState());
        var waiting = state.map(ContainerState::getWaiting)
                .filter(each -> each.getReason() != null && !STARTING.contains(each.getReason()));
        if (waiting.isPresent() && !waiting.get().getReason().equals("CrashLoopBackOff")) {
            var message = Objects.requireNonNullElse(waiting.get().getMessage(), "");
            var text = waiting.get().getReason() + (message.isEmpty() ? "" : ": " + PodDiagnosis.brief(message));
            return Optional.of(new Reason(text, true, isPermanent(pod, status, waiting.get(), owner)));
        }
        var exited = state.map(ContainerState::getTerminated);
        var prefix = waiting.map(each -> each.getReason() + ": ").orElse("");
        return exited.or(() -> Optional.ofNullable(status.getLastState()).map(ContainerState::getTerminated))
                .filter(each -> each.getExitCode() != 0 && !Boolean.TRUE.equals(status.getReady()))
                .map(each -> Reason.failing(
                        prefix + "container " + status.getName() + " exited with code " + each.getExitCode()
                                + (each.getReason() == null || each.getReason().equals("Error")
                                        ? ""
                                        : " (" + each.getReason() + ")")
                                + "; " + logs.tail(client, pod, status, exited.isEmpty())));
    }

    /**
     * A crashing or unschedulable pod often recovers, for example when its database or a node becomes ready. An image that the
     * registry refuses does not. Pods with the image of an earlier revision are about to be replaced.
     */
    private boolean isPermanent(Pod pod, ContainerStatus status, ContainerStateWaiting waiting, Live owner) {
        var images = owner.stored().tree().findValuesAsText("image");
        var current = Stream.concat(pod.getSpec().getInitContainers().stream(), pod.getSpec().getContainers().stream())
                .anyMatch(each -> each.getName().equals(status.getName()) && images.contains(each.getImage()));
        if (!current || !PULL_FAILED.contains(waiting.getReason())) {
            return current && waiting.getReason().equals("InvalidImageName");
        }
        var key = pod.getMetadata().getUid() + "/" + status.getName();
        var message = String.valueOf(waiting.getMessage());
        if (HelmErrors.isTransient(message) || HelmErrors.isTimeout(message)) {
            pullFailsSince.remove(key);
            return false;
        }
        // The back-off of an older pod is no evidence: the image may have been pushed since its last attempt.
        var started = owner.revision().secret().getMetadata().getCreationTimestamp();
        if (waiting.getReason().equals("ErrImagePull")
                || pod.getMetadata().getCreationTimestamp().compareTo(started) >= 0) {
            pullFailsSince.putIfAbsent(key, System.nanoTime());
        }
        var since = pullFailsSince.get(key);
        return since != null && System.nanoTime() - since >= PULL_GRACE.toNanos();
    }

    private static Optional<PodCondition> condition(Pod pod, String type, String status) {
        return pod.getStatus().getConditions().stream()
                .filter(each -> each.getType().equals(type) && each.getStatus().equals(status))
                .findFirst();
    }
}
