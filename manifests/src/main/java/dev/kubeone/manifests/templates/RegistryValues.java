package dev.kubeone.manifests.templates;

import dev.kubeone.manifests.gotemplate.Go;
import dev.kubeone.model.manifest.ContainerdRegistry;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The template values that KubeOne derives from containerd's registries. */
final class RegistryValues {
    private RegistryValues() {}

    /** {@code .Config.ContainerRuntime.MachineControllerFlags}. */
    static List<String> flags(KubeOneCluster manifest) {
        var registries = registries(manifest);
        var flags = new ArrayList<String>();
        registries.forEach((name, registry) -> registry.mirrors()
                .forEach(mirror -> flags.add(
                        "-node-containerd-registry-mirrors=" + name + "=" + mirror + query(registry, mirror))));
        if (registries.values().stream().anyMatch(registry -> registry.auth() != null)) {
            flags.add("-node-registry-credentials-secret=kube-system/kubeone-registry-credentials");
        }
        registries.values().removeIf(registry -> !registry.tlsConfig().insecureSkipVerify());
        if (!registries.isEmpty()) {
            flags.add("-node-insecure-registries=" + String.join(",", registries.keySet()));
        }
        return flags;
    }

    private static String query(ContainerdRegistry registry, String mirror) {
        return registry.overridePath() ? (mirror.contains("?") ? "&" : "?") + "kubermatic=override_path%3Dtrue" : "";
    }

    /** {@code .RegistryCredentials}: one entry for each host of a registry with credentials, or of its mirrors. */
    static List<Object> credentials(KubeOneCluster manifest, CloudData cloud) {
        var byHost = new LinkedHashMap<String, Object>();
        registries(manifest).forEach((name, registry) -> {
            var auth = registry.auth();
            if (auth != null) {
                Stream.concat(Stream.of(name), registry.mirrors().stream())
                        .filter(address -> !address.equals("*") && !address.equals("_default"))
                        .map(address -> address.replaceFirst("^\\w+://", "").replaceFirst("/.*", ""))
                        .forEach(host -> byHost.putIfAbsent(host, entry(host, auth, cloud)));
            }
        });
        return List.copyOf(byHost.values());
    }

    private static Go.Struct entry(String host, ContainerdRegistry.Auth auth, CloudData cloud) {
        var fields = new LinkedHashMap<String, Object>();
        fields.put("username", cloud.registrySecret(auth.username()));
        fields.put("password", cloud.registrySecret(auth.password()));
        fields.put("auth", cloud.registrySecret(auth.auth()));
        fields.put("identityToken", cloud.registrySecret(auth.identityToken()));
        var members = new TreeMap<String, Object>();
        fields.forEach((name, value) -> members.put(GoNames.of(name), value));
        var entry = new LinkedHashMap<String, Object>();
        entry.put("RegistryName", host);
        entry.put("Auth", new Go.Struct(members, () -> GoJson.of(fields), false));
        return new Go.Struct(entry, () -> GoJson.of(entry), false);
    }

    private static Map<String, ContainerdRegistry> registries(KubeOneCluster manifest) {
        return new TreeMap<>(manifest.containerRuntime().containerd().registries());
    }
}
