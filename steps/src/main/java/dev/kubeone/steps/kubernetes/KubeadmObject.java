package dev.kubeone.steps.kubernetes;

import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.catalog.releases.KubernetesVersion;
import java.util.List;
import java.util.stream.Stream;

/**
 * An account, role or binding that kubeadm creates. Without one, nothing crashes, but DNS and kube-proxy stop updating,
 * hosts cannot join, kubelets cannot renew their certificates, or the API server cannot read logs. A test compares the
 * list with what each release's kubeadm creates.
 *
 * @param name in kube-system, if the kind has a namespace
 */
public record KubeadmObject(Kind kind, String name) {
    /** Lets the API server reach kubelets, for logs, exec and port forwarding. */
    public static final KubeadmObject KUBELET_CLIENT =
            new KubeadmObject(Kind.ClusterRoleBinding, "kubeadm:apiserver-kubelet-client");

    private static final String[] ROLES = {"kubeadm:kubelet-config", "kubeadm:nodes-kubeadm-config", "kube-proxy"};

    private static final List<KubeadmObject> OF_ALL_RELEASES = Stream.of(
                    Kind.ClusterRoleBinding.named(
                            "system:coredns",
                            "kubeadm:node-proxier",
                            "kubeadm:kubelet-bootstrap",
                            "kubeadm:get-nodes",
                            "kubeadm:node-autoapprove-bootstrap",
                            "kubeadm:node-autoapprove-certificate-rotation"),
                    Kind.ClusterRole.named("system:coredns", "kubeadm:get-nodes"),
                    Kind.RoleBinding.named(ROLES),
                    Kind.Role.named(ROLES),
                    Kind.ServiceAccount.named("coredns", "kube-proxy"))
            .flatMap(objects -> objects)
            .toList();

    /** The kinds, as Kubernetes spells them. */
    public enum Kind {
        ClusterRoleBinding,
        ClusterRole,
        RoleBinding,
        Role,
        ServiceAccount;

        private Stream<KubeadmObject> named(String... names) {
            return Stream.of(names).map(name -> new KubeadmObject(this, name));
        }
    }

    /** @param version of the control plane; if it is unknown, only the objects of all releases are returned */
    public static List<KubeadmObject> of(String version) {
        var added = KubernetesVersion.parse(version)
                .filter(KubernetesReleases.bundled()::bindsKubeletClient)
                .map(any -> KUBELET_CLIENT);
        return Stream.concat(OF_ALL_RELEASES.stream(), added.stream()).toList();
    }

    /** The path of the difference that reports it as missing. */
    public String path() {
        return kind + " " + name;
    }
}
