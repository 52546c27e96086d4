package dev.kubeone.catalog.os;

import java.util.List;

/**
 * How the original KubeOne sets up the hosts of a family.
 *
 * @param kubernetesSource the files of the Kubernetes repository
 * @param containerdSource the files of Docker's repository
 * @param files its other files that only this family has
 * @param nftables the systems, by manifest name, on which Calico gets the nftables backend
 */
public record KubeOneSetup(
        List<String> kubernetesSource, List<String> containerdSource, List<String> files, List<String> nftables) {
    static final KubeOneSetup NONE = new KubeOneSetup(List.of(), List.of(), List.of(), List.of());
}
