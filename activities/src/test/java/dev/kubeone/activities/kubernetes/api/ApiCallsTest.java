package dev.kubeone.activities.kubernetes.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.kubeone.activities.fixtures.PrivateCa;
import dev.kubeone.hosts.Tunnel;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.OperatorException;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.nio.file.Path;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateExpiredException;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Error messages for an untrusted API server certificate. */
class ApiCallsTest {
    @Test
    void reportsACertificateOfAnotherCa(@TempDir Path folder) throws Exception {
        var server = new PrivateCa(folder).server();
        var config = new ConfigBuilder(Config.empty())
                .withMasterUrl("https://127.0.0.1:" + server.getAddress().getPort() + "/")
                .withRequestRetryBackoffLimit(0)
                .build();
        try (var client = new KubernetesClientBuilder().withConfig(config).build()) {
            var failure = failure(client, asked -> asked.nodes().list());

            assertThat(failure.why()).isEqualTo("the API server's certificate is not signed by the cluster CA");
            assertThat(failure.next()).startsWith("run kubeone-client apply to renew it");
        } finally {
            server.stop(0);
        }
    }

    @Test
    void reportsAnExpiredCertificate() {
        var expired = new CertPathValidatorException("validity check failed", new CertificateExpiredException());

        assertThat(failure(null, asked -> {
                            throw new KubernetesClientException("Operation: [list]", expired);
                        })
                        .why())
                .isEqualTo("the API server's certificate has expired");
    }

    private static Failure failure(KubernetesClient client, Function<KubernetesClient, Object> call) {
        var calls = new ApiCalls(new ApiConnection(client, new NoTunnel(0)));
        return catchThrowableOfType(OperatorException.class, () -> calls.call("observe the cluster", call))
                .failure();
    }

    private record NoTunnel(int localPort) implements Tunnel {
        @Override
        public void close() {}
    }
}
