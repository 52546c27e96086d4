package dev.kubeone.activities.kubernetes.addons;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhookConfiguration;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookConfiguration;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.WebhookClientConfig;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Adds certificates to objects whose manifests omit them. Certificates are stored in the cluster and reused for apply
 * and comparison until they are close to expiry, so private keys never appear in a manifest, plan or digest.
 *
 * <p>An annotation on a Secret specifies the Service that the certificate is for. An annotation on a webhook
 * configuration specifies the Secret to trust.
 */
final class WebhookCertificates {
    /** The Secret annotation that contains the Service name. */
    private static final String OF = "kubeone.io/serving-certificate-of";

    /** The webhook configuration annotation that contains the Secret's namespace and name. */
    private static final String TRUSTS = "kubeone.io/trusts";

    private static final String CERTIFICATE = "tls.crt";
    private static final String KEY = "tls.key";
    private static final String TRUSTED = "ca.crt";

    private final KubernetesClient client;
    private final Instant now;
    private final Map<String, String> trusted = new HashMap<>();

    WebhookCertificates(KubernetesClient client, Instant now) {
        this.client = client;
        this.now = now;
    }

    void complete(List<HasMetadata> objects) {
        objects.stream()
                .filter(Secret.class::isInstance)
                .map(Secret.class::cast)
                .filter(secret -> !annotation(secret, OF).isEmpty())
                .forEach(this::complete);
        objects.stream()
                .filter(object -> trusted.containsKey(annotation(object, TRUSTS)))
                .forEach(object ->
                        clients(object).forEach(config -> config.setCaBundle(trusted.get(annotation(object, TRUSTS)))));
    }

    private void complete(Secret secret) {
        var metadata = secret.getMetadata();
        var is = client.secrets()
                .inNamespace(metadata.getNamespace())
                .withName(metadata.getName())
                .get();
        var kept = is == null || is.getData() == null ? Map.<String, String>of() : is.getData();
        var data = kept(kept, annotation(secret, OF) + "." + metadata.getNamespace() + ".svc");
        secret.setData(data);
        trusted.put(metadata.getNamespace() + "/" + metadata.getName(), data.get(TRUSTED));
    }

    private Map<String, String> kept(Map<String, String> data, String service) {
        var before = decoded(data.getOrDefault(CERTIFICATE, ""));
        if (WebhookCertificate.holds(before, service, now) && data.containsKey(KEY) && data.containsKey(TRUSTED)) {
            return Map.of(CERTIFICATE, data.get(CERTIFICATE), KEY, data.get(KEY), TRUSTED, data.get(TRUSTED));
        }
        var created = WebhookCertificate.create(service, now);
        // Keep trusting the previous certificate, which pods serve until they receive the new one.
        return Map.of(
                CERTIFICATE,
                encoded(created.certificate()),
                KEY,
                encoded(created.key()),
                TRUSTED,
                encoded(created.certificate() + before));
    }

    private static Stream<WebhookClientConfig> clients(HasMetadata object) {
        if (object instanceof MutatingWebhookConfiguration mutating) {
            return mutating.getWebhooks().stream().map(each -> each.getClientConfig());
        }
        return object instanceof ValidatingWebhookConfiguration validating
                ? validating.getWebhooks().stream().map(each -> each.getClientConfig())
                : Stream.of();
    }

    private static String annotation(HasMetadata object, String name) {
        var annotations = object.getMetadata().getAnnotations();
        return annotations == null ? "" : Objects.requireNonNullElse(annotations.get(name), "");
    }

    private static String encoded(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.US_ASCII));
    }

    private static String decoded(String text) {
        return new String(Base64.getDecoder().decode(text), StandardCharsets.US_ASCII);
    }
}
