package dev.kubeone.activities.kubernetes.workloads;

import dev.kubeone.steps.kubernetes.ServiceUrl;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.URI;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Sends requests to Services through the API server proxy. */
record ServiceProxyClient(KubernetesClient client) {
    private static final int SECONDS = 10;

    int status(ServiceUrl service) {
        var http = client.getHttpClient();
        var address = client.getMasterUrl().toString().replaceFirst("/$", "") + service.proxyPath();
        var request = http.newHttpRequestBuilder().uri(URI.create(address)).build();
        try {
            return http.sendAsync(request, String.class)
                    .get(SECONDS, TimeUnit.SECONDS)
                    .code();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new KubernetesClientException("the request to " + service.key() + " was interrupted", e);
        } catch (ExecutionException | TimeoutException e) {
            throw new KubernetesClientException("the API server did not respond for service " + service.key(), e);
        }
    }
}
