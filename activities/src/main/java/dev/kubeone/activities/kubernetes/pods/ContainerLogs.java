package dev.kubeone.activities.kubernetes.pods;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.hosts.Redactor;
import dev.kubeone.hosts.Secret;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The last lines that failed containers logged, without the values of the Secrets that their pods use. Not thread-safe. */
public final class ContainerLogs {
    private static final int LINES = 5;

    /** By pod, container and restart count. */
    private final Map<String, String> read = new HashMap<>();

    /**
     * The end of the log on one line, or the command that shows it if it cannot be quoted.
     *
     * @param previous whether the container is being restarted, and the log is that of its last run
     */
    public String tail(KubernetesClient client, Pod pod, ContainerStatus status, boolean previous) {
        var metadata = pod.getMetadata();
        var command = "kubectl -n " + metadata.getNamespace() + " logs " + metadata.getName() + " -c "
                + status.getName() + (previous ? " --previous" : "");
        var key = metadata.getUid() + "/" + status.getName() + "/" + status.getRestartCount();
        return read.computeIfAbsent(
                key,
                unread -> quoted(client, pod, status.getName(), previous)
                        .orElse("could not read its log; run: " + command));
    }

    private static Optional<String> quoted(KubernetesClient client, Pod pod, String container, boolean previous) {
        // The client's own method first waits for the pod to become ready.
        var path = "/api/v1/namespaces/" + pod.getMetadata().getNamespace() + "/pods/"
                + pod.getMetadata().getName() + "/log?container=" + container + "&previous=" + previous + "&tailLines="
                + LINES;
        try {
            return Optional.ofNullable(client.raw(path))
                    .map(log -> redactor(client, pod).redact(log).strip())
                    .map(log -> log.replaceAll("\\R+", " | ").replaceAll("\\p{Cntrl}", " "))
                    .map(lines -> lines.isEmpty() ? "its log is empty" : "log: " + PodDiagnosis.brief(lines));
        } catch (KubernetesClientException e) {
            // The kubelet is unreachable, or has removed the container.
            return Optional.empty();
        }
    }

    private static Redactor redactor(KubernetesClient client, Pod pod) {
        var spec = client.getKubernetesSerialization().convertValue(pod.getSpec(), JsonNode.class);
        var values = Stream.of("secret", "secretRef", "secretKeyRef")
                .flatMap(field -> spec.findValues(field).stream())
                .map(reference -> reference
                        .path(reference.has("secretName") ? "secretName" : "name")
                        .asText())
                .distinct()
                .flatMap(name -> Stream.ofNullable(client.secrets()
                        .inNamespace(pod.getMetadata().getNamespace())
                        .withName(name)
                        .get()))
                .flatMap(secret -> secret.getData().values().stream())
                .map(value -> new Secret(new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8)))
                .toList();
        return Redactor.of(values);
    }
}
