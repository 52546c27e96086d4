package dev.kubeone.steps.kubernetes;

import dev.kubeone.model.plan.Difference;
import java.util.List;
import java.util.Map;

/** The objects that kubeadm manages in a cluster, and user changes to them. */
public interface KubeadmAddons {

    /**
     * Returns the missing objects by name: "coredns", "kube-proxy", "kubeadm-config", "kubelet-config", "kube-dns",
     * "cluster-info", or "ConfigMap coredns" if only the configuration is missing. Accounts, roles and bindings include their
     * kind. Other problems of the "kube-dns" Service that break DNS are reported with the field after the name.
     *
     * @param version the running version of the control plane, which determines the {@link KubeadmObject}s
     */
    List<Difference> differences(String version);

    /**
     * Compares kube-proxy's configuration with these fields, and reports its proxy variables. Returns nothing if
     * kube-proxy is absent, because another component replaces it.
     *
     * @param wanted KubeProxyConfiguration fields from {@code KubeProxyDocument.stated}
     */
    List<Difference> kubeProxyDifferences(Map<String, Object> wanted);

    /**
     * Merges these fields into kube-proxy's configuration, removes its proxy variables and restarts its pods.
     * Returns whether anything changed.
     *
     * @param removed JSON pointers of the fields that return to their defaults
     */
    boolean configureKubeProxy(Map<String, Object> wanted, List<String> removed);

    /** Merges these fields into kube-proxy's configuration. Only pods that start later get them. */
    void storeKubeProxySettings(Map<String, Object> settings);

    /** Removes names from the API server's {@code certSANs} in kubeadm's configuration, and changes nothing else in it. */
    void removeServerNames(List<String> names);

    /**
     * Returns user changes to the objects that kubeadm replaces during an upgrade, as input for {@code kubectl apply
     * --server-side}. Keys contain no spaces. Unmodified objects are omitted.
     */
    Map<String, String> changedByOthers();
}
