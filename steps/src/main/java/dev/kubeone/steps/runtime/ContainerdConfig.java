package dev.kubeone.steps.runtime;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import dev.kubeone.model.manifest.ContainerdRegistry;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** containerd's configuration: {@code config.toml}, and {@code hosts.toml} for each registry. */
public final class ContainerdConfig {
    public static final String PATH = "/etc/containerd/config.toml";

    /** The directory for configuration from operators and their tools, such as NVIDIA's. */
    public static final String DIRECTORY = "/etc/containerd/conf.d";

    private final KubeOneCluster manifest;
    private final String version;

    /** @param version the containerd version, which may be partial, such as "2.2" */
    public ContainerdConfig(KubeOneCluster manifest, String version) {
        this.manifest = manifest;
        this.version = version;
    }

    /** Versions 1.x read configuration version 2, all later ones version 3. */
    public String configToml() {
        var containerd = manifest.containerRuntime().containerd();
        var old = version.startsWith("1.");
        var images = old ? "io.containerd.grpc.v1.cri" : "io.containerd.cri.v1.images";
        var runtime = old ? "io.containerd.grpc.v1.cri" : "io.containerd.cri.v1.runtime";
        var sandbox = old
                ? "[plugins.\"" + images + "\"]\n  sandbox_image = " + quoted(containerd.sandboxImage())
                        + "\n  device_ownership_from_security_context = "
                        + containerd.deviceOwnershipFromSecurityContext()
                : "[plugins.\"" + images + "\".pinned_images]\n  sandbox = " + quoted(containerd.sandboxImage())
                        + "\n[plugins.\"" + runtime + "\"]\n  device_ownership_from_security_context = "
                        + containerd.deviceOwnershipFromSecurityContext();
        return """
                # Written by kubeone; changes are undone. Settings of your own belong into the folder that is imported.
                version = %d
                imports = ["%s/*.toml"]
                [metrics]
                  address = "127.0.0.1:1338"
                %s
                [plugins."%s".registry]
                  config_path = "/etc/containerd/certs.d"
                [plugins."%s".containerd.runtimes.runc]
                  runtime_type = "io.containerd.runc.v2"
                [plugins."%s".containerd.runtimes.runc.options]
                  SystemdCgroup = true
                """.formatted(old ? 2 : 3, DIRECTORY, sandbox, images, runtime, runtime) + logins(images);
    }

    /**
     * The credentials that a header in {@code hosts.toml} cannot carry. containerd sends such headers to a registry's token
     * service only from 2.1, and an identity token must be exchanged there. The section is deprecated, so it is not used otherwise.
     */
    private String logins(String plugin) {
        var headersSuffice = !version.matches("1\\..*|2\\.0(\\..*)?");
        var logins = new TreeMap<String, String>();
        var n = 0;
        for (var entry : manifest.containerRuntime().containerd().registries().entrySet()) {
            var registry = entry.getValue();
            if (hasAuth(registry) && (hasToken(registry) || !headersSuffice)) {
                var login =
                        (hasToken(registry) ? "identitytoken" : "auth") + " = \"@@REGISTRY_AUTH_" + n + "_LOGIN@@\"";
                hosts(directory(entry.getKey()), registry)
                        .forEach(host -> logins.putIfAbsent(URI.create(host).getAuthority(), login));
            }
            n++;
        }
        return logins.entrySet().stream()
                .map(login -> "[plugins.\"%s\".registry.configs.%s.auth]\n  %s\n"
                        .formatted(plugin, quoted(login.getKey()), login.getValue()))
                .collect(Collectors.joining());
    }

    /**
     * Returns each {@code hosts.toml} by directory name, with {@code @@REGISTRY_AUTH_n@@} placeholders for credentials.
     */
    public Map<String, String> registries() {
        var files = new TreeMap<String, String>();
        var n = 0;
        for (var entry : manifest.containerRuntime().containerd().registries().entrySet()) {
            var name = directory(entry.getKey());
            files.put(name, hostsToml(name, entry.getValue(), n++));
        }
        var overwrite = manifest.registryConfiguration();
        if (overwrite.insecureRegistry()) {
            var host = overwrite.overwriteRegistry().split("/", 2)[0];
            files.putIfAbsent(host, insecure(host));
        }
        return files;
    }

    /** Returns references to the registry credentials, by their placeholder name in {@link #registries()}. */
    public Map<String, ContainerdRegistry.Auth> credentials() {
        var credentials = new TreeMap<String, ContainerdRegistry.Auth>();
        var n = 0;
        for (var registry :
                manifest.containerRuntime().containerd().registries().values()) {
            if (hasAuth(registry)) {
                credentials.put("REGISTRY_AUTH_" + n, registry.auth());
            }
            n++;
        }
        return credentials;
    }

    private static String hostsToml(String name, ContainerdRegistry registry, int n) {
        var text = new StringBuilder("# Written by kubeone; changes are undone.\n");
        if (!name.equals("_default")) {
            text.append("server = ").append(quoted(upstream(name))).append('\n');
        }
        for (var host : hosts(name, registry)) {
            text.append("[host.").append(quoted(host)).append("]\n  capabilities = [\"pull\", \"resolve\"]\n");
            if (registry.tlsConfig() != null && registry.tlsConfig().insecureSkipVerify()) {
                text.append("  skip_verify = true\n");
            }
            if (registry.overridePath()) {
                text.append("  override_path = true\n");
            }
            if (hasAuth(registry) && !hasToken(registry)) {
                text.append("  [host.").append(quoted(host)).append(".header]\n    authorization = ");
                text.append(quoted("@@REGISTRY_AUTH_" + n + "@@")).append('\n');
            }
        }
        return text.toString();
    }

    private static String directory(String registry) {
        return registry.equals("*") ? "_default" : registry;
    }

    private static List<String> hosts(String name, ContainerdRegistry registry) {
        return registry.mirrors().isEmpty() && !name.equals("_default")
                ? List.of(upstream(name))
                : registry.mirrors().stream().map(ContainerdConfig::url).toList();
    }

    private static String insecure(String host) {
        return """
                # Written by kubeone; changes are undone.
                server = "http://%s"
                [host."http://%s"]
                  capabilities = ["pull", "resolve"]
                  skip_verify = true
                """.formatted(host, host);
    }

    /** Returns the registry's URL. docker.io is served from a different host name. */
    private static String upstream(String name) {
        return name.equals("docker.io") ? "https://registry-1.docker.io" : url(name);
    }

    private static String url(String mirror) {
        return URI.create(mirror.contains("://") ? mirror : "https://" + mirror).toString();
    }

    private static boolean hasAuth(ContainerdRegistry registry) {
        return registry.auth() != null;
    }

    private static boolean hasToken(ContainerdRegistry registry) {
        return registry.auth() != null && !registry.auth().identityToken().isEmpty();
    }

    /** Returns a TOML basic string, which uses the same escapes as JSON (toml.io/en/v1.0.0#string). */
    private static String quoted(String text) {
        return "\"" + new String(JsonStringEncoder.getInstance().quoteAsString(text)) + "\"";
    }
}
