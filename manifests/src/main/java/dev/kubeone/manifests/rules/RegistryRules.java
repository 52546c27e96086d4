package dev.kubeone.manifests.rules;

import dev.kubeone.manifests.schema.Diagnostics;
import dev.kubeone.manifests.schema.YamlPath;
import dev.kubeone.model.manifest.ContainerdRegistry.Auth;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.RegistryConfiguration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Rules about registries, proxies and trusted CAs. */
final class RegistryRules {
    private static final YamlPath REGISTRIES =
            YamlPath.ROOT.child("containerRuntime").child("containerd").child("registries");
    private static final YamlPath ONE_REGISTRY_CREDENTIAL_PATH =
            YamlPath.ROOT.child("containerRuntime").child("containerd").child("registries");

    static final List<Rule> ALL = List.of(
            new Rule(
                    "InsecureRegistryIsNamed",
                    "`registryConfiguration.insecureRegistry` requires `overwriteRegistry`.",
                    List.of("registryConfiguration.insecureRegistry", "registryConfiguration.overwriteRegistry"),
                    RegistryRules::insecureRegistryIsNamed),
            new Rule(
                    "DistinctRegistries",
                    "Keys in `containerRuntime.containerd.registries` must refer to different registries.",
                    List.of("containerRuntime.containerd.registries"),
                    RegistryRules::distinctRegistries),
            new Rule(
                    "OneRegistryCredential",
                    "A registry's `auth` must have exactly one of `username` with `password`, `auth`, or "
                            + "`identityToken`.",
                    List.of("containerRuntime.containerd.registries{}.auth"),
                    RegistryRules::oneRegistryCredential),
            new Rule(
                    "ProxyLogin",
                    "`proxy.username` and `proxy.password` require each other and a proxy, and exclude `dynamicWorkers`.",
                    List.of("proxy.username", "proxy.password"),
                    RegistryRules::proxyLogin),
            new Rule(
                    "OldCaBundle",
                    "`caBundle` is deprecated in favor of `certificateAuthority.bundle` (warning).",
                    List.of("caBundle", "certificateAuthority.bundle"),
                    RegistryRules::oldCaBundle),
            new Rule(
                    "OneTrustSource",
                    "If `certificateAuthority` has both `bundle` and `file`, `file` is used (warning).",
                    List.of("certificateAuthority.file", "certificateAuthority.bundle"),
                    RegistryRules::oneTrustSource));

    private RegistryRules() {}

    /** {@code insecureRegistry} applies only to the registry in {@code overwriteRegistry}. */
    private static void insecureRegistryIsNamed(KubeOneCluster cluster, Diagnostics diagnostics) {
        RegistryConfiguration registry = cluster.registryConfiguration();
        boolean named = !registry.overwriteRegistry().isEmpty()
                || diagnostics.unread("registryConfiguration.overwriteRegistry");
        if (registry.insecureRegistry() && !named) {
            diagnostics.problem(
                    "registryConfiguration.insecureRegistry",
                    "requires overwriteRegistry",
                    "Set it to the insecure registry");
        }
    }

    /** Two keys for the same registry would write to the same containerd configuration file. */
    private static void distinctRegistries(KubeOneCluster cluster, Diagnostics diagnostics) {
        Map<String, String> seen = new HashMap<>();
        for (String key : cluster.containerRuntime().containerd().registries().keySet()) {
            String first = seen.putIfAbsent(host(key), key);
            if (first != null) {
                diagnostics.problem(
                        REGISTRIES.key(key).text(), "refers to the same registry as " + first, "Remove one of them");
            }
        }
    }

    private static String host(String key) {
        String lower = key.toLowerCase(Locale.ROOT);
        return lower.endsWith(":443") ? lower.substring(0, lower.length() - 4) : lower;
    }

    /** A registry request has a single Authorization header, so only one type of credential can be used. */
    private static void oneRegistryCredential(KubeOneCluster cluster, Diagnostics diagnostics) {
        cluster.containerRuntime().containerd().registries().forEach((key, registry) -> {
            String path = ONE_REGISTRY_CREDENTIAL_PATH.key(key).child("auth").text();
            if (registry != null && registry.auth() != null && !diagnostics.unreadWithin(path)) {
                oneRegistryCredential(path, registry.auth(), diagnostics);
            }
        });
    }

    private static void oneRegistryCredential(String path, Auth auth, Diagnostics diagnostics) {
        if (auth.username().isEmpty() != auth.password().isEmpty()) {
            diagnostics.problem(path, "username and password must be set together", "Set both or neither");
            return;
        }
        long kinds = Stream.of(auth.username(), auth.auth(), auth.identityToken())
                .filter(text -> !text.isEmpty())
                .count();
        if (kinds != 1) {
            String hint = "Set username and password, or auth, or identityToken";
            diagnostics.problem(path, "exactly one type of credential is required, got " + kinds, hint);
        }
    }

    private static void proxyLogin(KubeOneCluster cluster, Diagnostics diagnostics) {
        var proxy = cluster.proxy();
        if ((proxy.username().isEmpty() && proxy.password().isEmpty()) || diagnostics.unreadWithin("proxy")) {
            return;
        }
        if (proxy.username().isEmpty() || proxy.password().isEmpty()) {
            diagnostics.problem("proxy", "username and password must be set together", "Set both or neither");
        } else if (!proxy.configured()) {
            diagnostics.problem("proxy", "has a login, but no URL", "Set http or https, or remove the login");
        } else if (!cluster.dynamicWorkers().isEmpty()) {
            diagnostics.problem(
                    "proxy.password",
                    "cannot be passed to the machines of dynamicWorkers",
                    "Let the proxy admit the cluster's network without a login, or use staticWorkers");
        }
    }

    /** Warns about the deprecated {@code caBundle} field. */
    private static void oldCaBundle(KubeOneCluster cluster, Diagnostics diagnostics) {
        if (!cluster.caBundle().isEmpty()) {
            boolean other =
                    !cluster.caBundle().equals(cluster.certificateAuthority().bundle());
            diagnostics.warning(
                    "caBundle",
                    "is deprecated in favor of certificateAuthority.bundle"
                            + (other ? ", which takes precedence" : ""));
        }
    }

    /** Warns that the inline bundle is ignored if a file is also set. */
    private static void oneTrustSource(KubeOneCluster cluster, Diagnostics diagnostics) {
        if (!cluster.certificateAuthority().file().isEmpty()
                && !cluster.certificateAuthority().bundle().isEmpty()) {
            diagnostics.warning("certificateAuthority.file", "takes precedence over certificateAuthority.bundle");
        }
    }
}
