package dev.kubeone.activities.kubernetes;

import dev.kubeone.activities.kubernetes.api.ApiCalls;
import dev.kubeone.steps.kubernetes.ControlPlanes;
import java.util.Optional;

/** Reads the static pods and configuration of the control plane. */
record Fabric8ControlPlanes(ApiCalls api) implements ControlPlanes {
    @Override
    public Optional<String> whyNotRunning(String node) {
        return api.call(
                "check the control plane on " + node, client -> new ApiReading(client).whyStaticPodsNotRunning(node));
    }

    @Override
    public Optional<String> leaseRenewal(String component) {
        return api.call("check the lease of " + component, client -> new ApiReading(client).leaseRenewal(component));
    }

    @Override
    public String kubeadmConfiguration() {
        return configMap("kubeadm-config", "ClusterConfiguration");
    }

    @Override
    public String kubeletConfiguration() {
        return configMap("kubelet-config", "kubelet");
    }

    @Override
    public String corefile() {
        return configMap("coredns", "Corefile");
    }

    @Override
    public String dnsImage() {
        return api.call("read Deployment kube-system/coredns", client -> {
            var found = client.apps()
                    .deployments()
                    .inNamespace("kube-system")
                    .withName("coredns")
                    .get();
            return found == null
                    ? ""
                    : found.getSpec()
                            .getTemplate()
                            .getSpec()
                            .getContainers()
                            .get(0)
                            .getImage();
        });
    }

    private String configMap(String name, String key) {
        return api.call(
                "read ConfigMap kube-system/" + name,
                client -> new ApiReading(client).configMap(name).getOrDefault(key, ""));
    }
}
