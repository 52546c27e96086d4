package dev.kubeone.simulation;

import dev.kubeone.model.plan.Difference;
import dev.kubeone.steps.kubernetes.KubeadmAddons;
import java.util.List;
import java.util.Map;

/** kubeadm's addons in a simulated cluster, which never drift. */
record SimulatedKubeadmAddons() implements KubeadmAddons {
    @Override
    public List<Difference> differences(String version) {
        return List.of();
    }

    @Override
    public List<Difference> kubeProxyDifferences(Map<String, Object> wanted) {
        return List.of();
    }

    @Override
    public boolean configureKubeProxy(Map<String, Object> wanted, List<String> removed) {
        return false;
    }

    @Override
    public void storeKubeProxySettings(Map<String, Object> settings) {
        // The configuration is not simulated.
    }

    @Override
    public void removeServerNames(List<String> names) {
        // The configuration is not simulated.
    }

    @Override
    public Map<String, String> changedByOthers() {
        return Map.of();
    }
}
