package dev.kubeone.manifests.rules;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kubeone.manifests.schema.Diagnostics;
import dev.kubeone.manifests.schema.DisplayValue;
import dev.kubeone.model.manifest.CustomFile;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.OwnedSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Rules about custom files and additional configuration. */
final class NodeFileRules {
    private static final String PROXY = "clusterNetwork.kubeProxy.extraConfig";

    static final List<Rule> ALL = List.of(
            new Rule(
                    "ExtraConfigFree",
                    "`extraConfig` must not contain secrets or set what another field or kubeadm controls.",
                    Stream.concat(
                                    Stream.of("kubeletConfig.extraConfig", PROXY),
                                    PlacedHost.fields("kubelet.extraConfig").stream())
                            .toList(),
                    NodeFileRules::extraConfigFree),
            new Rule(
                    "FilesWellDefined",
                    "A file needs exactly one of `source`, `content` and `secret`, known `hosts`, and a path that nothing else writes.",
                    List.of("files"),
                    NodeFileRules::filesWellDefined));

    private NodeFileRules() {}

    /** The general fields of the kubelet and kube-proxy are written as they are, after the others. */
    private static void extraConfigFree(KubeOneCluster cluster, Diagnostics diagnostics) {
        extraConfigFree(
                "kubeletConfig.extraConfig",
                "",
                cluster.kubeletConfig().extraConfig(),
                OwnedSettings::kubelet,
                diagnostics);
        for (PlacedHost placed : PlacedHost.of(cluster)) {
            extraConfigFree(
                    placed.field("kubelet.extraConfig"),
                    "",
                    placed.host().kubelet().extraConfig(),
                    OwnedSettings::kubelet,
                    diagnostics);
        }
        extraConfigFree(
                PROXY, "", cluster.clusterNetwork().kubeProxy().extraConfig(), OwnedSettings::kubeProxy, diagnostics);
    }

    private static void extraConfigFree(
            String root,
            String prefix,
            Map<?, ?> fields,
            Function<String, Optional<String>> owned,
            Diagnostics diagnostics) {
        fields.forEach((name, value) -> {
            var path = prefix + name;
            var instead = owned.apply(path);
            if (instead.isPresent()) {
                diagnostics.problem(root + "." + path, "cannot be set here", instead.get());
            } else if (value instanceof Map<?, ?> below) {
                extraConfigFree(root, path + ".", below, owned, diagnostics);
            } else if (String.valueOf(value).contains("sealed:")) {
                diagnostics.problem(
                        root + "." + path, "looks like a secret, which this field cannot contain", "Remove it");
            }
        });
    }

    /** Each host must get one content for each path. */
    private static void filesWellDefined(KubeOneCluster cluster, Diagnostics diagnostics) {
        for (int i = 0; i < cluster.files().size(); i++) {
            var path = "files[" + i + "]";
            if (!diagnostics.unreadWithin(path)) {
                var file = cluster.files().get(i);
                content(file, path, diagnostics);
                place(cluster, file, cluster.files().subList(0, i), path, diagnostics);
            }
        }
    }

    private static void content(CustomFile file, String path, Diagnostics diagnostics) {
        var given = Stream.of(file.source(), file.content(), file.secret())
                .filter(text -> !text.isEmpty())
                .count();
        if (given > 1 || (given == 0 && !diagnostics.has(path + ".content"))) {
            diagnostics.problem(path, "requires exactly one of source, content and secret", "");
        } else if (file.content().indexOf(0) >= 0) {
            diagnostics.problem(path + ".content", "contains binary data", "Use text");
        } else if (file.content().getBytes(UTF_8).length > CustomFile.LARGEST) {
            diagnostics.problem(path + ".content", "is larger than " + CustomFile.LARGEST + " bytes", "");
        }
    }

    private static void place(
            KubeOneCluster cluster, CustomFile file, List<CustomFile> earlier, String path, Diagnostics diagnostics) {
        if (!file.path().matches("(/(?!\\.\\.?(/|$))[^/]+)+")) {
            diagnostics.problem(path + ".path", "must be the absolute path of a file, without . or ..", "");
        } else if (!file.path().matches("[^\\s\\\\\\p{Cc}]+")) {
            diagnostics.problem(
                    path + ".path",
                    "contains a space, a backslash or a control character, which are not supported",
                    "Use another name");
        } else if (OwnedSettings.file(file.path())) {
            diagnostics.problem(
                    path + ".path",
                    "runs or kubeadm write this file",
                    "Use the manifest's fields for it; containerd also reads /etc/containerd/conf.d/*.toml");
        } else if (earlier.stream()
                .anyMatch(other -> other.path().equals(file.path()) && shareHost(cluster, file, other))) {
            diagnostics.problem(path + ".path", "an earlier file has the same path on the same host", "");
        }
        file.hosts().stream()
                .filter(name -> !name.equals(CustomFile.CONTROL_PLANE) && !name.equals(CustomFile.WORKERS))
                .filter(name -> !cluster.hasHost(name))
                .findFirst()
                .ifPresent(name -> diagnostics.problem(
                        path + ".hosts",
                        "no host is called " + DisplayValue.quoted(name),
                        "Use controlPlane, workers, or the hostname or address of a host"));
    }

    private static boolean shareHost(KubeOneCluster cluster, CustomFile one, CustomFile other) {
        return cluster.hosts().stream().anyMatch(host -> {
            var controlPlane = cluster.controlPlane().hosts().contains(host);
            return one.belongsOn(host, controlPlane) && other.belongsOn(host, controlPlane);
        });
    }
}
