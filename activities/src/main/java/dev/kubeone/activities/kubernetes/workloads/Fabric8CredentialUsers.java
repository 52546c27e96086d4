package dev.kubeone.activities.kubernetes.workloads;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kubeone.activities.kubernetes.api.ApiCalls;
import dev.kubeone.activities.kubernetes.api.Pages;
import dev.kubeone.steps.kubernetes.CredentialUsers;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.VolumeProjection;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Implements {@link CredentialUsers} with the Fabric8 client. */
public record Fabric8CredentialUsers(ApiCalls api) implements CredentialUsers {
    private static final long DEFAULT_TOKEN_SECONDS = 3600;
    private static final Pattern KEY_ID = Pattern.compile("\"kid\":\"([^\"]+)\"");
    private static final String RESTART =
            "{\"spec\":{\"template\":{\"metadata\":{\"annotations\":{\"kubectl.kubernetes.io/restartedAt\":\"%s\"}}}}}";

    @Override
    public List<TokenPod> pods() {
        return api.call(
                "list the pods with tokens",
                client -> Pages.of(client.pods().inAnyNamespace())
                        .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
                        .filter(pod -> !List.of("Succeeded", "Failed")
                                .contains(pod.getStatus().getPhase()))
                        .filter(pod -> pod.getSpec().getNodeName() != null)
                        .flatMap(Fabric8CredentialUsers::withToken)
                        .toList());
    }

    private static Stream<TokenPod> withToken(Pod pod) {
        var metadata = pod.getMetadata();
        return pod.getSpec().getVolumes().stream()
                .filter(volume -> volume.getProjected() != null)
                .flatMap(volume -> volume.getProjected().getSources().stream())
                .map(VolumeProjection::getServiceAccountToken)
                .filter(Objects::nonNull)
                .map(token -> Objects.requireNonNullElse(token.getExpirationSeconds(), DEFAULT_TOKEN_SECONDS))
                .max(Long::compare)
                .map(seconds -> new TokenPod(
                        metadata.getNamespace(),
                        metadata.getName(),
                        workload(pod),
                        pod.getSpec().getNodeName(),
                        created(pod),
                        Duration.ofSeconds(seconds)))
                .stream();
    }

    /** The name of a Deployment's ReplicaSet ends with the hash that its pods have as a label. */
    private static String workload(Pod pod) {
        var hash = "-" + pod.getMetadata().getLabels().get("pod-template-hash");
        return pod.getMetadata().getOwnerReferences().stream()
                .filter(owner -> Boolean.TRUE.equals(owner.getController())
                        && owner.getApiVersion().startsWith("apps/"))
                .findFirst()
                .map(owner -> {
                    var name = owner.getName();
                    if (!owner.getKind().equals("ReplicaSet")) {
                        return owner.getKind() + "/" + name;
                    }
                    return name.endsWith(hash) ? "Deployment/" + name.substring(0, name.length() - hash.length()) : "";
                })
                .orElse("");
    }

    @Override
    public Map<String, String> tokenSecrets() {
        return api.call(
                "list the token Secrets",
                client -> Pages.of(client.secrets()
                                .inAnyNamespace()
                                .withField("type", "kubernetes.io/service-account-token"))
                        .filter(secret -> secret.getData().containsKey("token"))
                        .collect(Collectors.toMap(
                                secret -> secret.getMetadata().getNamespace() + "/"
                                        + secret.getMetadata().getName(),
                                Fabric8CredentialUsers::keyId)));
    }

    private static String keyId(Secret secret) {
        try {
            var header = Base64.getUrlDecoder()
                    .decode(decoded(secret.getData().get("token")).split("\\.", 2)[0]);
            var found = KEY_ID.matcher(new String(header, UTF_8));
            return found.find() ? found.group(1) : "";
        } catch (IllegalArgumentException notAToken) {
            return "";
        }
    }

    @Override
    public Map<String, Instant> nodes() {
        return api.call(
                "list the nodes",
                client -> Pages.of(client.nodes())
                        .collect(Collectors.toMap(
                                node -> node.getMetadata().getName(), Fabric8CredentialUsers::created)));
    }

    @Override
    public Map<String, String> caBundles() {
        return api.call("list webhooks and APIServices", client -> {
            var bundles = new TreeMap<String, String>();
            var admission = client.admissionRegistration().v1();
            for (var each : admission.validatingWebhookConfigurations().list().getItems()) {
                each.getWebhooks()
                        .forEach(hook ->
                                add(bundles, each, hook.getClientConfig().getCaBundle()));
            }
            for (var each : admission.mutatingWebhookConfigurations().list().getItems()) {
                each.getWebhooks()
                        .forEach(hook ->
                                add(bundles, each, hook.getClientConfig().getCaBundle()));
            }
            client.apiServices()
                    .list()
                    .getItems()
                    .forEach(each -> add(bundles, each, each.getSpec().getCaBundle()));
            return bundles;
        });
    }

    private static void add(Map<String, String> bundles, HasMetadata object, @Nullable String bundle) {
        bundles.merge(object.getKind() + " " + object.getMetadata().getName(), decoded(bundle), String::concat);
    }

    @Override
    public void restart(String namespace, String workload, Instant at) {
        var parts = workload.split("/", 2);
        api.run("restart " + workload, client -> {
            Resource<?> resource = switch (parts[0]) {
                case "Deployment" ->
                    client.apps().deployments().inNamespace(namespace).withName(parts[1]);
                case "DaemonSet" ->
                    client.apps().daemonSets().inNamespace(namespace).withName(parts[1]);
                case "StatefulSet" ->
                    client.apps().statefulSets().inNamespace(namespace).withName(parts[1]);
                default -> throw new IllegalArgumentException(workload + " is not a workload");
            };
            if (resource.get() != null) {
                resource.patch(PatchContext.of(PatchType.JSON_MERGE), RESTART.formatted(at));
            }
        });
    }

    private static Instant created(HasMetadata object) {
        return Instant.parse(object.getMetadata().getCreationTimestamp());
    }

    private static String decoded(@Nullable String base64) {
        return base64 == null ? "" : new String(Base64.getMimeDecoder().decode(base64), UTF_8);
    }
}
