package dev.kubeone.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.steps.kubernetes.Pruned;
import dev.kubeone.steps.kubernetes.Releases;
import dev.kubeone.steps.kubernetes.Releases.Transfers;
import dev.kubeone.steps.operation.Operation;
import java.util.Optional;
import java.util.Set;

/** The Helm releases of a simulated cluster, stored as digests of their inputs. */
record SimulatedReleases(SimulatedApiStore store) implements Releases {
    @Override
    public Optional<JsonNode> unmanagedValues(String namespace, String name) {
        return Optional.empty();
    }

    @Override
    public Optional<String> heldBy(String namespace, String name) {
        return Optional.empty();
    }

    @Override
    public Operation apply(Release release, String digest, Transfers transfers, Caller caller) {
        var key = release.namespace() + "/" + release.name();
        var changed = !digest.equals(store.record().releases().get(key));
        store.change(record -> record.withReleases(SimulatedApiStore.with(record.releases(), key, digest)));
        return new Finished(new Result(changed, Pruned.NOTHING));
    }

    @Override
    public Operation uninstall(String namespace, String name, Set<String> deleteData, Caller caller) {
        var key = namespace + "/" + name;
        var changed = store.record().releases().containsKey(key);
        store.change(record -> record.withReleases(SimulatedApiStore.without(record.releases(), key)));
        return new Finished(new Result(changed, Pruned.NOTHING));
    }
}
