package dev.kubeone.activities.kubernetes.kubeadm;

import dev.kubeone.activities.kubernetes.api.ApiNames;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.util.Map;
import java.util.Objects;

/**
 * Keeps Calico's agent from following kube-proxy between iptables and nftables. It would remove its old rules while it
 * writes the new ones, and denied requests pass in between. Either data plane works beside both modes.
 */
record CanalDataPlane(KubernetesClient client) {
    private static final String FIELD = "nftablesMode";
    private static final ResourceDefinitionContext CONFIGURATIONS = new ResourceDefinitionContext.Builder()
            .withGroup("crd.projectcalico.org")
            .withVersion("v1")
            .withKind("FelixConfiguration")
            .withPlural("felixconfigurations")
            .withNamespaced(false)
            .build();

    /** Call this before kube-proxy's mode changes. Only the iptables data plane supports IPVS. */
    void keep(String from, String to) {
        if (client.apps()
                        .daemonSets()
                        .inNamespace(ApiNames.SYSTEM)
                        .withName("canal")
                        .get()
                == null) {
            return;
        }
        var configuration = client.genericKubernetesResources(CONFIGURATIONS).withName("default");
        var live = configuration.get();
        if (live != null
                && (to.equals("ipvs")
                        || Objects.toString(live.<Object>get("spec", FIELD), "Auto")
                                .equals("Auto"))) {
            var value = from.equals("nftables") && !to.equals("ipvs") ? "Enabled" : "Disabled";
            configuration.patch(
                    PatchContext.of(PatchType.JSON_MERGE),
                    client.getKubernetesSerialization().asJson(Map.of("spec", Map.of(FIELD, value))));
        }
    }
}
