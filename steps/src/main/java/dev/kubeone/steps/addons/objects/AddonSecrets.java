package dev.kubeone.steps.addons.objects;

import dev.kubeone.hosts.Secret;
import dev.kubeone.manifests.templates.CloudData;
import dev.kubeone.manifests.templates.ControllerCredentials;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.secret.SecretRef;
import dev.kubeone.steps.secrets.CloudCredentials;
import dev.kubeone.steps.secrets.MachineCredentials;
import dev.kubeone.steps.secrets.Secrets;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The resolved credentials that KubeOne offers to the templates of addons.
 *
 * @param controller the cloud controller's credentials under KubeOne's names
 * @param registries the credentials of registries, by reference
 */
record AddonSecrets(
        Map<String, String> controller, Secret controllerHash, Secret machineHash, Map<String, Secret> registries) {

    /** @param given the cloud controller's credentials under the names that the provider's tools use */
    static AddonSecrets opened(KubeOneCluster manifest, FileBundle files, Secrets secrets, Map<String, String> given) {
        var names = ControllerCredentials.of(manifest);
        var controller = names.forCloudController(given);
        var machines = MachineCredentials.ofProvider(manifest, files)
                .map(reference -> CloudCredentials.values(reference, secrets))
                .orElse(controller);
        var registries = new TreeMap<String, Secret>();
        manifest.containerRuntime().containerd().registries().values().stream()
                .flatMap(registry -> Stream.ofNullable(registry.auth()))
                .flatMap(auth -> Stream.of(auth.username(), auth.password(), auth.auth(), auth.identityToken()))
                .filter(text -> SecretRef.parse(text).isPresent())
                .forEach(reference -> registries.put(reference, secrets.resolve(reference)));
        return new AddonSecrets(
                controller, new Secret(names.hash(controller)), new Secret(names.hash(machines)), registries);
    }

    CloudData with(String cloudConfig, String csiConfig) {
        return new CloudData(
                controller,
                controllerHash.reveal(),
                machineHash.reveal(),
                cloudConfig,
                csiConfig,
                reference -> Objects.requireNonNull(registries.get(reference)).reveal());
    }

    /** The values to redact. A digest can reveal a short password. */
    Stream<Secret> hidden() {
        return Stream.concat(Stream.of(controllerHash, machineHash), registries.values().stream());
    }

    /** Omits the values. */
    @Override
    public String toString() {
        return controller.keySet().toString();
    }
}
