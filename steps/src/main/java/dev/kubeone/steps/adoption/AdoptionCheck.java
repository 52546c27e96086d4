package dev.kubeone.steps.adoption;

import dev.kubeone.catalog.os.KubeOneSetup;
import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.steps.check.HostCheck;
import dev.kubeone.steps.check.Scope;
import dev.kubeone.steps.plan.HostView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The configuration that KubeOne or kubeadm left on a node. There are no facts for a node that a run created. */
public final class AdoptionCheck extends HostCheck<AdoptionCheck.Facts> {
    public static final AdoptionCheck ADOPTION = new AdoptionCheck();

    /**
     * The components from {@code kubeOne} on are collected only before the adoption.
     *
     * @param flags flags that kubeadm does not set by default
     * @param mounts host paths that kubeadm does not mount by default
     * @param selfSignedKubelet whether the kubelet does not request its serving certificate from the cluster
     * @param sources the package repositories and keys at the paths that KubeOne uses
     * @param files the other files that KubeOne wrote
     * @param kubeOne whether KubeOne installed the host
     * @param otherRuntime the socket of a container runtime other than containerd
     * @param cgroupfs whether the kubelet or containerd uses the cgroupfs driver
     * @param domain the cluster's DNS domain
     */
    public record Facts(
            List<Flag> flags,
            List<Mount> mounts,
            boolean selfSignedKubelet,
            List<String> sources,
            List<String> files,
            boolean kubeOne,
            Optional<String> otherRuntime,
            boolean cgroupfs,
            Optional<String> domain,
            Optional<ApiServer> apiServer) {}

    public record Flag(String component, String name, String value) {}

    public record Mount(String component, String path) {}

    /** @param registry its image without the name and tag */
    public record ApiServer(String address, String port, String registry) {}

    private AdoptionCheck() {
        super("adoption", "the settings of KubeOne or kubeadm", Facts.class, 30);
        guard(Scope.CONFIGURE, new Adoptable(), new InheritedSettings());
    }

    @Override
    public Map<String, String> environment(KubeOneCluster manifest, HostConfig host) {
        return Map.of(
                "KUBERNETES_SOURCES", paths(KubeOneSetup::kubernetesSource),
                "CONTAINERD_SOURCES", paths(KubeOneSetup::containerdSource),
                "FAMILY_FILES", paths(KubeOneSetup::files));
    }

    private static String paths(Function<KubeOneSetup, List<String>> which) {
        return OsCatalog.shipped().families().stream()
                .flatMap(family -> which.apply(family.kubeOne()).stream())
                .collect(Collectors.joining(" "));
    }

    /** Returns KubeOne's repository files. If the manifest disables repositories, the user wrote those files. */
    public List<String> sources(KubeOneCluster manifest, HostView host) {
        return manifest.systemPackages().configureRepositories() ? of(host).sources() : List.of();
    }
}
