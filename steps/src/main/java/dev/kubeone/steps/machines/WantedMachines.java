package dev.kubeone.steps.machines;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kubeone.catalog.objects.KubeObject;
import dev.kubeone.catalog.objects.Manifests;
import dev.kubeone.hosts.Redactor;
import dev.kubeone.hosts.Secret;
import dev.kubeone.manifests.machines.MachineObjects;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.secret.FreeValue.Place;
import dev.kubeone.steps.kubernetes.machines.MachineDeployment;
import dev.kubeone.steps.secrets.Secrets;
import dev.kubeone.steps.secrets.SecretsInValues;
import java.util.List;
import java.util.Optional;

/** Renders the manifest's MachineDeployments for applying. The paused field is left to the user. */
public final class WantedMachines {
    private final List<KubeObject> objects;

    private WantedMachines(List<KubeObject> objects) {
        this.objects = objects;
    }

    /** Leaves secret references unresolved, for planning. */
    public static WantedMachines of(KubeOneCluster manifest) {
        return new WantedMachines(MachineObjects.of(manifest).stream()
                .map(tree -> object(marked(tree).toString()))
                .toList());
    }

    /** In the manifest's order. */
    public List<KubeObject> objects() {
        return objects;
    }

    public Optional<KubeObject> find(String name) {
        return objects.stream().filter(object -> object.name().equals(name)).findFirst();
    }

    /** Returns the object with its secrets resolved. If it is autoscaled, the current replica count is preserved. */
    public static KubeObject opened(KubeObject wanted, Optional<MachineDeployment> there, Secrets secrets) {
        var object = object(resolved(wanted, secrets).reveal());
        there.filter(is -> is.autoscaled() || autoscaled(wanted))
                .ifPresent(is -> ((ObjectNode) object.tree().path("spec"))
                        .put("replicas", is.wanted().replicas()));
        return object;
    }

    /** Errors from the API server and its webhooks may quote the rejected object. */
    public static OperatorException withoutSecrets(OperatorException e, KubeObject wanted, Secrets secrets) {
        var values = SecretsInValues.secrets(wanted.json(), Place.VALUE, secrets);
        var failure = e.failure();
        return failure.kind()
                .error(failure.what(), failure.where(), Redactor.of(values).redact(failure.why()), failure.next());
    }

    /** Returns a keyed digest of the object with its values resolved, or empty if it has no references. */
    static Optional<String> code(KubeObject wanted, Secrets secrets) {
        return SecretsInValues.candidates(wanted.json(), Place.VALUE).isEmpty()
                ? Optional.empty()
                : Optional.of(secrets.code(resolved(wanted, secrets)));
    }

    static Secret resolved(KubeObject wanted, Secrets secrets) {
        return new Secret(SecretsInValues.opened(wanted.json(), Place.VALUE, secrets));
    }

    private static boolean autoscaled(KubeObject object) {
        return object.tree().path("metadata").path("annotations").properties().stream()
                .anyMatch(annotation -> MachineDeployment.isAutoscalers(annotation.getKey()));
    }

    private static KubeObject object(String json) {
        return Manifests.parse(json).get(0);
    }

    private static JsonNode marked(JsonNode tree) {
        ((ObjectNode) tree.path("metadata"))
                .putObject("labels")
                .put(MachineDeployment.OWNER_LABEL, MachineDeployment.OWNER);
        ((ObjectNode) tree.path("spec")).remove("paused");
        return tree;
    }
}
