package dev.kubeone.activities.web;

import dev.kubeone.steps.kubernetes.ClusterApi;
import dev.kubeone.steps.kubernetes.ServiceUrl;
import dev.kubeone.steps.step.WebProbe;
import dev.kubeone.transfer.http.Http;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** Probes URLs from this process, and cluster Services through the API server. Does not follow redirects. */
public final class DirectWeb implements WebProbe {
    private static final Duration LIMIT = Duration.ofSeconds(5);

    private final Http http = Http.ofProcess();

    @Override
    public int status(URI url, Optional<ServiceUrl> service, Supplier<ClusterApi> api) throws IOException {
        if (service.isPresent()) {
            try (var cluster = api.get()) {
                return cluster.services().status(service.get());
            }
        }
        return http.status(HttpRequest.newBuilder(url), LIMIT);
    }
}
