package dev.kubeone.steps.kubernetes;

import dev.kubeone.model.plan.Difference;
import java.util.List;
import java.util.Map;

/** What kubeadm itself keeps in a cluster, and what people changed of it. */
public interface KubeadmAddons {

    /**
     * What is missing, by the name of the object: "coredns", "kube-proxy", "kubeadm-config", "kubelet-config", "kube-dns";
     * "ConfigMap coredns" where only their configuration is; "cluster-info"; roles and bindings with their kind.
     * What else of the Service "kube-dns" keeps pods from DNS has a
     * field behind that name.
     */
    List<Difference> differences();

    /**
     * How kube-proxy's configuration differs from these fields of it. None where there is no kube-proxy: somebody else does
     * its work.
     *
     * @param wanted fields of a KubeProxyConfiguration, as {@code KubeProxyDocument.stated} gives them
     */
    List<Difference> kubeProxyDifferences(Map<String, Object> wanted);

    /**
     * Brings these fields into kube-proxy's configuration, where all others stay, and has its pods replaced. True if that
     * changed something.
     */
    boolean configureKubeProxy(Map<String, Object> wanted);

    /**
     * What others than kubeadm set on the objects that it replaces whole at an upgrade: for {@code kubectl apply
     * --server-side}, by a name without blanks. Objects that nobody changed are not in it.
     */
    Map<String, String> changedByOthers();
}
