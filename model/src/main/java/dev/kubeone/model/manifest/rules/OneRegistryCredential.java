package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.ContainerdRegistry.Auth;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import dev.kubeone.model.schema.YamlPath;
import java.util.List;
import java.util.stream.Stream;

/** A registry request has a single Authorization header, so only one type of credential can be used. */
final class OneRegistryCredential implements Rule {
    private static final YamlPath PATH =
            YamlPath.ROOT.child("containerRuntime").child("containerd").child("registries");

    @Override
    public String sentence() {
        return "A registry's `auth` must have exactly one of `username` with `password`, `auth`, or "
                + "`identityToken`.";
    }

    @Override
    public List<String> fields() {
        return List.of("containerRuntime.containerd.registries{}.auth");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        cluster.containerRuntime().containerd().registries().forEach((key, registry) -> {
            String path = PATH.key(key).child("auth").text();
            if (registry != null && registry.auth() != null && !findings.unreadWithin(path)) {
                check(path, registry.auth(), findings);
            }
        });
    }

    private static void check(String path, Auth auth, Findings findings) {
        if (auth.username().isEmpty() != auth.password().isEmpty()) {
            findings.problem(path, "username and password must be set together", "Set both or neither");
            return;
        }
        long kinds = Stream.of(auth.username(), auth.auth(), auth.identityToken())
                .filter(text -> !text.isEmpty())
                .count();
        if (kinds != 1) {
            String hint = "Set username and password, or auth, or identityToken";
            findings.problem(path, "exactly one type of credential is required, got " + kinds, hint);
        }
    }
}
