package dev.kubeone.activities.kubernetes.kubeadm;

import dev.kubeone.activities.kubernetes.api.ApiNames;
import dev.kubeone.hosts.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBindingBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;

/**
 * Manages bootstrap tokens as Secrets, so that they never appear on a command line. The format is described in
 * "Authenticating with Bootstrap Tokens" in the Kubernetes documentation.
 */
record BootstrapTokens(KubernetesClient client) {
    private static final String ALPHABET = "abcdefghijklmnopqrstuvwxyz0123456789";
    private static final SecureRandom RANDOM = new SecureRandom();

    private static final String GROUP = "system:bootstrappers:kubeadm:default-node-token";

    /** The bindings that kubeadm creates for this group in its "bootstrap-token" phase, mapped to their roles. */
    private static final Map<String, String> BOUND = Map.of(
            "kubeadm:kubelet-bootstrap",
            "system:node-bootstrapper",
            "kubeadm:node-autoapprove-bootstrap",
            "system:certificates.k8s.io:certificatesigningrequests:nodeclient");

    /** Creates a token, and recreates any missing role bindings that a host needs to join with it. */
    Secret create(Duration lifetime) {
        BOUND.forEach(this::bind);
        var id = random(6);
        var secret = random(16);
        var object = new SecretBuilder()
                .withNewMetadata()
                .withName("bootstrap-token-" + id)
                .withNamespace(ApiNames.SYSTEM)
                .endMetadata()
                .withType("bootstrap.kubernetes.io/token")
                .addToStringData("token-id", id)
                .addToStringData("token-secret", secret)
                .addToStringData("description", "one join by kubeone")
                .addToStringData(
                        "expiration",
                        Instant.now()
                                .plus(lifetime)
                                .truncatedTo(ChronoUnit.SECONDS)
                                .toString())
                .addToStringData("usage-bootstrap-authentication", "true")
                .addToStringData("auth-extra-groups", GROUP)
                .build();
        client.resource(object).create();
        return new Secret(id + "." + secret);
    }

    private void bind(String name, String role) {
        if (client.rbac().clusterRoleBindings().withName(name).get() == null) {
            client.resource(new ClusterRoleBindingBuilder()
                            .withNewMetadata()
                            .withName(name)
                            .endMetadata()
                            .withNewRoleRef("rbac.authorization.k8s.io", "ClusterRole", role)
                            .addNewSubject("rbac.authorization.k8s.io", "Group", GROUP, null)
                            .build())
                    .createOr(there -> there.update());
        }
    }

    List<?> delete(Secret token) {
        return client.secrets()
                .inNamespace(ApiNames.SYSTEM)
                .withName("bootstrap-token-" + token.reveal().split("\\.", 2)[0])
                .delete();
    }

    private static String random(int length) {
        var text = new StringBuilder();
        for (var n = 0; n < length; n++) {
            text.append(ALPHABET.charAt(RANDOM.nextInt(ALPHABET.length())));
        }
        return text.toString();
    }
}
