package dev.kubeone.steps.step;

import dev.kubeone.steps.kubernetes.ClusterApi;
import dev.kubeone.steps.kubernetes.ServiceUrl;
import java.io.IOException;
import java.net.URI;
import java.util.Optional;
import java.util.function.Supplier;

/** Sends HTTP GET requests. */
@FunctionalInterface
public interface WebProbe {
    /**
     * Returns the response status code and ignores the body.
     *
     * @param service the target Service, if the URL resolves only inside the cluster
     * @throws IOException with a short reason if there is no response
     */
    int status(URI url, Optional<ServiceUrl> service, Supplier<ClusterApi> api) throws IOException;
}
