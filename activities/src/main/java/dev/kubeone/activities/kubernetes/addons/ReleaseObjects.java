package dev.kubeone.activities.kubernetes.addons;

import dev.kubeone.activities.kubernetes.api.ParallelQueries;
import dev.kubeone.activities.kubernetes.objects.AnyName;
import dev.kubeone.activities.kubernetes.objects.Metadata;
import dev.kubeone.catalog.objects.KubeObject;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Looks up the objects of a Helm revision in the cluster. */
final class ReleaseObjects {
    /** Helm does not delete an object that has this annotation with the value "keep". */
    private static final String POLICY = "helm.sh/resource-policy";

    private static final String KEEP = "keep";

    /** Marks a resource policy that KubeOne set, as opposed to the chart or an operator. */
    private static final String PROTECTED = "kubeone.io/protected";

    private ReleaseObjects() {}

    /** An object in the cluster, with its version in the revision's manifest. */
    record Live(Revision revision, KubeObject stored, HasMetadata object) {
        /** Whether it belongs to the release, and neither the chart nor an operator asks to keep it. */
        boolean isDeletable() {
            var owner = HelmOwnership.owner(object);
            var chartKeeps = stored.tree()
                    .at("/metadata/annotations")
                    .path(POLICY)
                    .asText()
                    .strip()
                    .equalsIgnoreCase(KEEP);
            return (owner.isEmpty() || owner.equals(revision.namespace() + "/" + revision.release()))
                    && !chartKeeps
                    && (isProtected(object) || !isKeptByHelm(object));
        }
    }

    /** Returns the revision's objects that exist in the cluster. */
    static List<Live> live(KubernetesClient client, Revision revision) {
        return live(client, revision, revision.manifest().objects());
    }

    /** Returns the given objects that exist in the cluster. */
    static List<Live> live(KubernetesClient client, Revision revision, List<KubeObject> objects) {
        return ParallelQueries.map(
                        objects,
                        stored -> find(client, revision, stored).map(object -> new Live(revision, stored, object)))
                .stream()
                .flatMap(Optional::stream)
                .toList();
    }

    static Optional<HasMetadata> find(KubernetesClient client, Revision revision, KubeObject stored) {
        return find(client, stored.apiVersion(), stored.kind(), revision.namespaceOf(stored), stored.name());
    }

    /** Returns empty if the object does not exist, or its kind is not served. */
    static Optional<HasMetadata> find(
            KubernetesClient client, String apiVersion, String kind, String namespace, String name) {
        return Stream.ofNullable(client.getApiResources(apiVersion))
                .flatMap(list -> list.getResources().stream())
                .filter(each -> each.getKind().equals(kind) && !each.getName().contains("/"))
                .findFirst()
                .map(each -> ResourceDefinitionContext.fromApiResource(apiVersion, each))
                .map(context -> client.genericKubernetesResources(context)
                        .inNamespace(namespace)
                        .withName(AnyName.escaped(name))
                        .get());
    }

    /** Stops a Helm upgrade from deleting the object. */
    static void protect(KubernetesClient client, HasMetadata object) {
        if (!isKeptByHelm(object)) {
            Metadata.change()
                    .withAnnotation(POLICY, KEEP)
                    .withAnnotation(PROTECTED, "true")
                    .applyTo(client, object);
        }
    }

    /** Adds the removal of our protection to a change. */
    static Metadata unprotect(HasMetadata object, Metadata change) {
        return isProtected(object) ? change.withAnnotation(POLICY, null).withAnnotation(PROTECTED, null) : change;
    }

    static boolean isProtected(HasMetadata object) {
        return !Metadata.annotation(object, PROTECTED).isEmpty();
    }

    private static boolean isKeptByHelm(HasMetadata object) {
        return Metadata.annotation(object, POLICY).equals(KEEP);
    }
}
