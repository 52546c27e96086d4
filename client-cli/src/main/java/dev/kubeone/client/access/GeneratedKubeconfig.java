package dev.kubeone.client.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.kubeone.client.run.WorkerRequest;
import dev.kubeone.client.server.Server;
import dev.kubeone.model.access.ClientCertificateAnswer;
import dev.kubeone.model.access.ClientCertificateRequest;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.workflows.trust.WorkflowTypes;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Instant;
import java.util.Base64;

/**
 * A kubeconfig with a new client certificate. Its private key is generated in this process and is sent nowhere.
 *
 * @param limitedByCa whether the lifetime was shortened because the CA expires first
 */
public record GeneratedKubeconfig(String text, long expiresAtMs, boolean limitedByCa) {
    private static final int KEY_BITS = 2048;

    /** Has a worker sign a new key with the cluster's CA. Requires the admin role. */
    public static GeneratedKubeconfig issue(Server server, KubeOneCluster manifest, ClientIdentity identity) {
        var keys = newKeys();
        var request = new ClientCertificateRequest(
                manifest,
                Base64.getEncoder().encodeToString(keys.getPublic().getEncoded()),
                identity.user(),
                identity.groups(),
                identity.lifetime().toSeconds());
        var answer = WorkerRequest.start(
                        server, WorkflowTypes.CLIENT_CERTIFICATE, "sign a client certificate", manifest.name(), request)
                .result(ClientCertificateAnswer.class);
        return new GeneratedKubeconfig(
                text(manifest, identity.user(), answer, keys), answer.expiresAtMs(), answer.limitedByCa());
    }

    private static String text(KubeOneCluster manifest, String user, ClientCertificateAnswer answer, KeyPair keys) {
        var key = "-----BEGIN PRIVATE KEY-----\n"
                + Base64.getMimeEncoder(64, new byte[] {'\n'})
                        .encodeToString(keys.getPrivate().getEncoded())
                + "\n-----END PRIVATE KEY-----\n";
        var host = manifest.apiEndpoint().host();
        var server = "https://" + (host.contains(":") ? "[" + host + "]" : host) + ":"
                + manifest.apiEndpoint().port();
        return """
                apiVersion: v1
                kind: Config
                clusters:
                - name: %1$s
                  cluster:
                    server: %3$s
                    certificate-authority-data: %4$s
                contexts:
                - name: %2$s
                  context:
                    cluster: %1$s
                    user: %2$s
                current-context: %2$s
                users:
                - name: %2$s
                  user:
                    client-certificate-data: %5$s
                    client-key-data: %6$s
                """.formatted(
                        quoted(manifest.name()),
                        quoted(user + "@" + manifest.name()),
                        server,
                        base64(answer.certificateAuthority()),
                        base64(answer.certificate()),
                        base64(key));
    }

    /** A JSON string is a YAML string, whatever it contains. */
    private static String quoted(String text) {
        return TextNode.valueOf(text).toString();
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    private static KeyPair newKeys() {
        try {
            var generator = KeyPairGenerator.getInstance("RSA");
            generator.initialize(KEY_BITS);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("RSA is unavailable", e);
        }
    }

    @Override
    public String toString() {
        return "a kubeconfig that expires at " + Instant.ofEpochMilli(expiresAtMs);
    }
}
