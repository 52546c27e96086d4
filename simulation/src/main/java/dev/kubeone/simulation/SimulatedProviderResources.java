package dev.kubeone.simulation;

import dev.kubeone.model.facts.ProviderResource;
import dev.kubeone.model.facts.ProviderResource.Kind;
import dev.kubeone.steps.kubernetes.ProviderResources;
import java.time.Duration;
import java.util.List;

/** A simulated cluster has no volumes or load balancers, so no plan removes any. */
record SimulatedProviderResources() implements ProviderResources {

    @Override
    public List<ProviderResource> list(Kind kind) {
        return List.of();
    }

    @Override
    public void block(Kind kind, Duration lifetime) {
        throw notSimulated();
    }

    @Override
    public boolean blocked(Kind kind) {
        return false;
    }

    @Override
    public boolean unblock() {
        return false;
    }

    @Override
    public String delete(ProviderResource resource) {
        throw notSimulated();
    }

    private static IllegalStateException notSimulated() {
        return new IllegalStateException("volumes and load balancers are not simulated");
    }
}
