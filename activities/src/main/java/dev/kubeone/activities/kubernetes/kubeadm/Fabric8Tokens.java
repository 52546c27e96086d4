package dev.kubeone.activities.kubernetes.kubeadm;

import dev.kubeone.activities.kubernetes.api.ApiCalls;
import dev.kubeone.hosts.Secret;
import dev.kubeone.steps.kubernetes.JoinTokens;
import java.time.Duration;

/** Implements {@link JoinTokens} with the Fabric8 client. */
public record Fabric8Tokens(ApiCalls api) implements JoinTokens {
    @Override
    public Secret create(Duration lifetime) {
        return api.call("create a join token", client -> new BootstrapTokens(client).create(lifetime));
    }

    @Override
    public void delete(Secret token) {
        api.run("delete a join token", client -> new BootstrapTokens(client).delete(token));
    }
}
