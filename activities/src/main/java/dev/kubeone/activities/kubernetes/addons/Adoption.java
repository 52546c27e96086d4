package dev.kubeone.activities.kubernetes.addons;

import dev.kubeone.activities.kubernetes.objects.AnyName;
import dev.kubeone.activities.kubernetes.objects.ApplySet;
import dev.kubeone.activities.kubernetes.objects.ObjectComparison;
import dev.kubeone.catalog.objects.KubeObject;
import dev.kubeone.steps.kubernetes.Pruned;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves objects into a Helm release without recreating them. Only Helm can determine what a chart renders for this
 * cluster, so every candidate is offered to it, and the revision's manifest shows which ones it adopted.
 */
final class Adoption {
    private static final Logger LOG = LoggerFactory.getLogger(Adoption.class);

    private final String namespace;
    private final String name;
    private final List<HasMetadata> offered;
    private final Set<String> kept = new TreeSet<>();

    private Adoption(String namespace, String name, List<HasMetadata> offered) {
        this.namespace = namespace;
        this.name = name;
        this.offered = offered;
    }

    /** Offers the named objects of sets, and all objects that earlier runs kept. */
    static Adoption offer(KubernetesClient client, String namespace, String name, Set<String> adoptable) {
        var ownership = new HelmOwnership(client);
        var offered = Stream.concat(ApplySet.named(client, adoptable).stream(), Pruner.kept(client).stream())
                .filter(object ->
                        HelmOwnership.owner(object).equals(namespace + "/" + name) || !ownership.isInRelease(object))
                .toList();
        offered.forEach(object -> HelmOwnership.grant(namespace, name).applyTo(client, object));
        return new Adoption(namespace, name, offered);
    }

    /** Removes the objects that the revision contains from their sets, and withdraws the offer for the others. */
    void settle(KubernetesClient client, Revision revision) {
        var definitions = offered.isEmpty() ? Set.<String>of() : revision.definitions();
        for (var object : offered) {
            var stored = revision.find(object);
            var definition = object.getKind().equals(UserData.DEFINITION);
            if (stored.isPresent()) {
                replaceFields(client, object, stored.get());
                leave(client, object, false);
            } else if (definition && definitions.contains(object.getMetadata().getName())) {
                // Helm skips a CRD of the crds directory that exists, and does not track it.
                leave(client, object, false);
                withdraw(client, object);
            } else {
                // The crds directory of a subchart is not in the record.
                if (definition && revision.hasSubcharts() && !Pruner.isKept(object)) {
                    kept.add(ObjectComparison.title(object) + ", which a subchart may use");
                    leave(client, object, true);
                }
                withdraw(client, object);
            }
        }
    }

    /** Returns the objects that {@link #settle} protected from pruning. */
    Pruned kept() {
        return new Pruned(0, List.copyOf(kept));
    }

    private static void leave(KubernetesClient client, HasMetadata object, boolean kept) {
        ApplySet.leave().withLabel(Pruner.KEPT_LABEL, kept ? "true" : null).applyTo(client, object);
    }

    /** Withdraws the offer for all objects. */
    void withdraw(KubernetesClient client) {
        offered.forEach(object -> withdraw(client, object));
    }

    private static void withdraw(KubernetesClient client, HasMetadata object) {
        HelmOwnership.restore(object).applyTo(client, object);
    }

    /**
     * Helm only adds to a built-in object that it adopts, and does not change a custom resource at all. Applying the chart's
     * version as the addon's manager sets the chart's fields and removes those that only the addon had.
     */
    private void replaceFields(KubernetesClient client, HasMetadata object, KubeObject stored) {
        if (UserData.isPossibleIn(object) && !object.getKind().equals(UserData.DEFINITION)) {
            return;
        }
        var tree = stored.tree().deepCopy();
        HelmOwnership.grant(tree, namespace, name);
        tree.withObjectProperty("metadata")
                .put("namespace", object.getMetadata().getNamespace());
        try {
            AnyName.apply(
                    client, client.getKubernetesSerialization().convertValue(tree, GenericKubernetesResource.class));
        } catch (KubernetesClientException e) {
            if (e.getStatus() == null) {
                throw e;
            }
            // Helm applies the same object, and reports the error if it is one. The message may quote a Secret.
            LOG.warn("{} keeps fields of its former addon: the API server returned {}", stored.title(), e.getCode());
        }
    }
}
