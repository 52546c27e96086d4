package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.OwnedSettings;
import dev.kubeone.model.schema.Findings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The general fields of the kubelet and kube-proxy are written as they are, after the others. */
final class ExtraConfigFree implements Rule {
    private static final String PROXY = "clusterNetwork.kubeProxy.extraConfig";

    @Override
    public String sentence() {
        return "`extraConfig` must not contain secrets or set what another field or kubeadm controls.";
    }

    @Override
    public List<String> fields() {
        return Stream.concat(
                        Stream.of("kubeletConfig.extraConfig", PROXY),
                        PlacedHost.fields("kubelet.extraConfig").stream())
                .toList();
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        check("kubeletConfig.extraConfig", "", cluster.kubeletConfig().extraConfig(), OwnedSettings::kubelet, findings);
        for (PlacedHost placed : PlacedHost.of(cluster)) {
            check(
                    placed.field("kubelet.extraConfig"),
                    "",
                    placed.host().kubelet().extraConfig(),
                    OwnedSettings::kubelet,
                    findings);
        }
        check(PROXY, "", cluster.clusterNetwork().kubeProxy().extraConfig(), OwnedSettings::kubeProxy, findings);
    }

    private static void check(
            String root, String prefix, Map<?, ?> fields, Function<String, Optional<String>> owned, Findings findings) {
        fields.forEach((name, value) -> {
            var path = prefix + name;
            var instead = owned.apply(path);
            if (instead.isPresent()) {
                findings.problem(root + "." + path, "cannot be set here", instead.get());
            } else if (value instanceof Map<?, ?> below) {
                check(root, path + ".", below, owned, findings);
            } else if (String.valueOf(value).contains("sealed:")) {
                findings.problem(
                        root + "." + path, "looks like a secret, which this field cannot contain", "Remove it");
            }
        });
    }
}
