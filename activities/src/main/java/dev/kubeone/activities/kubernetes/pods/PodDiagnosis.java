package dev.kubeone.activities.kubernetes.pods;

import dev.kubeone.activities.kubernetes.api.Pages;
import dev.kubeone.hosts.Redactor;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeAffinity;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Summarizes why a workload's pods are not running or not ready, using the data behind "kubectl describe" and "kubectl
 * logs".
 */
public final class PodDiagnosis {
    /** A pod that has been unready for less than this is considered to be starting. */
    private static final Duration STARTS = Duration.ofSeconds(15);

    private static final Set<String> STARTING = Set.of("ContainerCreating", "PodInitializing");

    /** Recent schedulers do not name the taints in their message. */
    private static final String UNNAMED_TAINTS = "untolerated taint(s)";

    private static final int LONGEST = 300;
    private static final int BEGINNING = 100;

    private final KubernetesClient client;
    private final Duration starts;
    private final boolean quotesLogs;

    public PodDiagnosis(KubernetesClient client) {
        this(client, STARTS);
    }

    /** @param starts how long a pod can be unready before it is diagnosed */
    public PodDiagnosis(KubernetesClient client, Duration starts) {
        this(client, starts, true);
    }

    private PodDiagnosis(KubernetesClient client, Duration starts, boolean quotesLogs) {
        this.quotesLogs = quotesLogs;
        this.client = client;
        this.starts = starts;
    }

    /** For users' applications, whose logs must stay out of workflow histories. */
    public static PodDiagnosis withoutLogs(KubernetesClient client) {
        return new PodDiagnosis(client, STARTS, false);
    }

    /** Returns the first diagnosis among the selected pods, or empty if they are all still starting. */
    public Optional<String> of(String namespace, LabelSelector selector) {
        return first(Pages.of(client.pods().inNamespace(namespace).withLabelSelector(selector)));
    }

    /** Diagnoses a node's host network pods. They do not need the pod network, and one of them provides it. */
    Optional<String> inHostNetwork(String node) {
        return first(client.pods().inAnyNamespace().withField("spec.nodeName", node).list().getItems().stream()
                .filter(pod -> Boolean.TRUE.equals(pod.getSpec().getHostNetwork()) && !ProbePods.ended(pod)));
    }

    /** Returns the first diagnosis among the given pods. */
    public Optional<String> first(Stream<Pod> pods) {
        var started = Instant.now().minus(starts);
        return pods.filter(pod -> !ready(pod) && notReadySince(pod).isBefore(started))
                .flatMap(pod -> why(pod).stream())
                .findFirst()
                .map(PodDiagnosis::brief);
    }

    private Optional<String> why(Pod pod) {
        return unschedulable(pod)
                .or(() -> statuses(pod)
                        .flatMap(status -> stopped(pod, status).stream())
                        .findFirst())
                .or(() -> warning(pod));
    }

    public static boolean ready(Pod pod) {
        return condition(pod, "Ready", "True").isPresent();
    }

    private static Instant notReadySince(Pod pod) {
        return Instant.parse(pod.getStatus().getConditions().stream()
                .filter(condition -> condition.getType().equals("Ready"))
                .map(PodCondition::getLastTransitionTime)
                .filter(time -> time != null)
                .findFirst()
                .orElse(pod.getMetadata().getCreationTimestamp()));
    }

    private Optional<String> unschedulable(Pod pod) {
        return condition(pod, "PodScheduled", "False")
                .map(why -> pod.getMetadata().getName() + ": " + why + (why.contains(UNNAMED_TAINTS) ? taints() : ""));
    }

    /** Lists the taints that stand for node conditions, such as disk pressure. */
    public static Stream<String> conditionTaints(Node node) {
        return node.getSpec().getTaints().stream()
                .map(Taint::getKey)
                .filter(key -> key.startsWith("node.kubernetes.io/"));
    }

    private String taints() {
        var keys = Pages.of(client.nodes())
                .flatMap(PodDiagnosis::conditionTaints)
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
        return keys.isEmpty() ? "" : " Nodes have the taints " + keys;
    }

    /** The message of a condition that has this status. */
    private static Optional<String> condition(Pod pod, String type, String status) {
        return pod.getStatus().getConditions().stream()
                .filter(condition -> condition.getType().equals(type)
                        && condition.getStatus().equals(status))
                .findFirst()
                .map(condition -> String.valueOf(condition.getMessage()));
    }

    private static Stream<ContainerStatus> statuses(Pod pod) {
        var status = pod.getStatus();
        return Stream.of(status.getInitContainerStatuses(), status.getContainerStatuses())
                .flatMap(List::stream);
    }

    /** Explains why a container is not running: its image, its configuration or its last exit. */
    private Optional<String> stopped(Pod pod, ContainerStatus status) {
        var name = pod.getMetadata().getName();
        var waiting = status.getState() == null ? null : status.getState().getWaiting();
        var last = status.getLastState() == null ? null : status.getLastState().getTerminated();
        if (last != null && !Boolean.TRUE.equals(status.getReady())) {
            return Optional.of(name + " has exited " + status.getRestartCount() + " times, with exit code "
                    + last.getExitCode() + lastLogLine(pod, status.getName()));
        }
        return waiting == null || waiting.getReason() == null || STARTING.contains(waiting.getReason())
                ? Optional.empty()
                : Optional.of(name + ": " + waiting.getReason()
                        + (waiting.getMessage() == null ? "" : ": " + waiting.getMessage()));
    }

    /** Returns the last log line of the exited container, unless it has access to Secrets and may have logged them. */
    private String lastLogLine(Pod pod, String container) {
        var metadata = pod.getMetadata();
        var where = "; see kubectl -n " + metadata.getNamespace() + " logs " + metadata.getName() + " -c " + container
                + " --previous";
        if (!quotesLogs || knowsSecrets(pod, container)) {
            return where;
        }
        try {
            var log = client.pods()
                    .inNamespace(metadata.getNamespace())
                    .withName(metadata.getName())
                    .inContainer(container)
                    .terminated()
                    .tailingLines(1)
                    .getLog();
            // The kubelet returns this text if it has removed the container.
            return log.isBlank() || log.startsWith("unable to retrieve container logs")
                    ? where
                    : ": " + Redactor.ofPatterns().redact(log.strip());
        } catch (KubernetesClientException e) {
            // The kubelet may be unreachable or may have removed the container.
            return where;
        }
    }

    static boolean knowsSecrets(Pod pod, String container) {
        return pod.getSpec().getVolumes().stream().anyMatch(volume -> volume.getSecret() != null)
                || Stream.of(pod.getSpec().getInitContainers(), pod.getSpec().getContainers())
                        .flatMap(List::stream)
                        .filter(each -> each.getName().equals(container))
                        .anyMatch(PodDiagnosis::getsSecrets);
    }

    private static boolean getsSecrets(Container container) {
        return container.getEnvFrom().stream().anyMatch(source -> source.getSecretRef() != null)
                || container.getEnv().stream()
                        .anyMatch(variable -> variable.getValueFrom() != null
                                && variable.getValueFrom().getSecretKeyRef() != null);
    }

    private Optional<String> warning(Pod pod) {
        return lastWarning(pod).map(event -> titled(pod) + ": " + event.getReason() + ": " + event.getMessage());
    }

    /**
     * Returns the latest warning event of a pod, such as a missing network or volume or a failed probe. Warnings that
     * predate the latest container start are ignored.
     */
    private Optional<Event> lastWarning(Pod pod) {
        return lastWarning(pod, lastStart(pod).orElse(""));
    }

    /** Returns when the newest of a pod's running containers started, as an API timestamp. */
    public static Optional<String> lastStart(Pod pod) {
        return statuses(pod)
                .map(ContainerStatus::getState)
                .filter(state -> state != null && state.getRunning() != null)
                .map(state -> state.getRunning().getStartedAt())
                .max(Comparator.naturalOrder());
    }

    /** @param since an API timestamp, or "" */
    public Optional<Event> lastWarning(HasMetadata object, String since) {
        var metadata = object.getMetadata();
        return Pages.of(client.v1()
                        .events()
                        .inNamespace(metadata.getNamespace())
                        .withField("involvedObject.uid", metadata.getUid())
                        .withField("type", "Warning"))
                .filter(event -> when(event).compareTo(since) >= 0)
                .max(Comparator.comparing(PodDiagnosis::when));
    }

    /** Includes the node name if the pod has been scheduled. */
    public static String titled(Pod pod) {
        var node = pod.getSpec().getNodeName();
        return pod.getMetadata().getName() + (node == null ? "" : " on " + node);
    }

    /** The node that a pod runs on. A DaemonSet's pod names it in its affinity until it is scheduled. */
    public static Optional<String> nodeOf(Pod pod) {
        return Optional.ofNullable(pod.getSpec().getNodeName())
                .or(() -> Optional.ofNullable(pod.getSpec().getAffinity())
                        .map(Affinity::getNodeAffinity)
                        .map(NodeAffinity::getRequiredDuringSchedulingIgnoredDuringExecution)
                        .stream()
                        .flatMap(selector -> selector.getNodeSelectorTerms().stream())
                        .flatMap(term -> term.getMatchFields().stream())
                        .flatMap(field -> field.getValues().stream())
                        .findFirst());
    }

    private static String when(Event event) {
        return Stream.of(
                        event.getLastTimestamp(),
                        event.getEventTime() == null
                                ? null
                                : event.getEventTime().getTime(),
                        event.getMetadata().getCreationTimestamp())
                .filter(time -> time != null)
                .findFirst()
                .orElse("");
    }

    /**
     * Shortens the text in the middle. The root cause is at the end, because each caller prefixes the error that it
     * wraps.
     */
    public static String brief(String text) {
        var line = text.replaceAll("\\s+", " ")
                .replaceAll("rpc error: code = \\w+ desc = |( for)? sandbox \"\\w{64}\"", "");
        return line.length() <= LONGEST
                ? line
                : line.substring(0, BEGINNING) + " … " + line.substring(line.length() - LONGEST + BEGINNING);
    }
}
