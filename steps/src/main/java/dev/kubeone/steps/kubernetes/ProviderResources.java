package dev.kubeone.steps.kubernetes;

import dev.kubeone.model.facts.ProviderResource;
import dev.kubeone.model.facts.ProviderResource.Kind;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/** The volumes and load balancers that providers have created for the cluster. */
public interface ProviderResources {

    /** Returns them sorted by name, including those whose deletion has not finished. */
    List<ProviderResource> list(Kind kind);

    /** Returns those of all kinds. */
    default List<ProviderResource> list() {
        return Arrays.stream(Kind.values()).flatMap(kind -> list(kind).stream()).toList();
    }

    /**
     * Makes the API server reject new objects of this kind, so that controllers cannot replace deleted ones. The block
     * expires by itself, and calling this again extends it.
     */
    void block(Kind kind, Duration lifetime);

    /** Whether the API server rejects a new object of this kind. It takes about a second to enforce a block. */
    boolean blocked(Kind kind);

    /** Removes all blocks, and returns whether there was one. */
    boolean unblock();

    /**
     * Requests the deletion of an object from {@link #list} and of the pods that use it, without waiting.
     *
     * @return what the deletion is waiting for
     */
    String delete(ProviderResource resource);
}
