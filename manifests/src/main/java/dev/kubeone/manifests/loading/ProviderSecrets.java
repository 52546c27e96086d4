package dev.kubeone.manifests.loading;

import dev.kubeone.manifests.credentials.CredentialCatalog;
import dev.kubeone.manifests.credentials.CredentialSources;
import dev.kubeone.manifests.credentials.CredentialSources.Role;
import dev.kubeone.manifests.credentials.Credentials;
import dev.kubeone.model.components.WantedComponents;
import dev.kubeone.model.json.Json;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.FileBundle;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Credentials found on this machine, keyed by consumer. {@code toString} never includes a value. */
final class ProviderSecrets {
    static final ProviderSecrets NONE = new ProviderSecrets(Map.of());

    /** Values keyed by the names defined in {@link FileBundle}. */
    private final Map<String, String> values;

    private ProviderSecrets(Map<String, String> values) {
        this.values = values;
    }

    /**
     * Collects the credentials to send to the worker. Credentials that the cluster does not use are omitted.
     *
     * @param file the entries of the credentials file
     */
    static ProviderSecrets of(KubeOneCluster manifest, Map<String, String> file, Caller caller) {
        var provider = manifest.cloudProvider();
        if (provider.name().isEmpty() || !provider.secretProviderClassName().isEmpty()) {
            return NONE;
        }
        var needs = CredentialCatalog.bundled().needs(provider.name()).orElseThrow();
        var found = AwsKeys.longLived(
                Credentials.of(needs, new CredentialSources(file, caller.environment()), Role.CLOUD_CONTROLLER)
                        .values(),
                caller);
        if (found.isEmpty() || !WantedComponents.useCredentials(manifest)) {
            return NONE;
        }
        return new ProviderSecrets(Map.of(FileBundle.CLOUD_CONTROLLER, json(found)));
    }

    boolean has(String consumer) {
        return values.containsKey(consumer);
    }

    /** Returns a copy that includes the given entries. */
    ProviderSecrets with(Map<String, String> others) {
        var all = new TreeMap<>(values);
        all.putAll(others);
        return new ProviderSecrets(all);
    }

    /** Returns a copy that includes the machine-controller credentials if the manifest deploys machine-controller. */
    ProviderSecrets andMachines(KubeOneCluster manifest, Map<String, String> file, Caller caller) {
        var provider = manifest.cloudProvider();
        if (!Boolean.TRUE.equals(manifest.machineController().deploy())
                || !provider.secretProviderClassName().isEmpty()) {
            return this;
        }
        var needs = CredentialCatalog.bundled().needs(provider.name()).orElseThrow();
        var found = AwsKeys.longLived(
                Credentials.of(needs, new CredentialSources(file, caller.environment()), Role.MACHINE_CONTROLLER)
                        .forMachineController(),
                caller);
        var all = new TreeMap<>(values);
        if (!found.isEmpty()) {
            all.put(FileBundle.MACHINE_CONTROLLER, json(found));
        }
        return new ProviderSecrets(all);
    }

    boolean none() {
        return values.isEmpty();
    }

    Map<String, String> sealed(UnaryOperator<String> sealer) {
        var references = new TreeMap<String, String>();
        values.forEach((user, secret) -> references.put(user, sealer.apply(secret)));
        return references;
    }

    private static String json(Map<String, String> credentials) {

        return Json.text(credentials);
    }

    @Override
    public String toString() {
        return values.keySet().toString();
    }
}
