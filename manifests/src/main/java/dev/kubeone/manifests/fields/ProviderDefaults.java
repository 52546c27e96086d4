package dev.kubeone.manifests.fields;

import static dev.kubeone.manifests.fields.ClusterFields.either;

import dev.kubeone.model.manifest.CloudProvider;
import dev.kubeone.model.manifest.CloudProvider.Hetzner;
import dev.kubeone.model.manifest.CloudProvider.HetznerControlPlane;
import dev.kubeone.model.manifest.CloudProvider.HetznerLoadBalancer;
import dev.kubeone.model.manifest.CloudProvider.Kubevirt;
import dev.kubeone.model.manifest.CloudProvider.KubevirtControlPlane;
import dev.kubeone.model.manifest.CloudProvider.KubevirtLoadBalancer;
import dev.kubeone.model.manifest.CloudProvider.Openstack;
import dev.kubeone.model.manifest.CloudProvider.OpenstackControlPlane;
import dev.kubeone.model.manifest.CloudProvider.OpenstackLoadBalancer;
import dev.kubeone.model.manifest.CloudProvider.VmwareCloudDirector;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Applies the defaults that depend on the cloud provider and the cluster name. */
final class ProviderDefaults {
    private static final int LONGEST_SERVICE = 63;

    /** Providers without a cloud controller manager. With any other provider, nodes must wait for one. */
    private static final Set<String> WITHOUT_CONTROLLER = Set.of("", "none", "equinixmetal", "vmwareCloudDirector");

    private ProviderDefaults() {}

    static CloudProvider filled(CloudProvider provider, String cluster) {
        return provider.toBuilder()
                .hetzner(hetzner(provider.hetzner(), cluster))
                .kubevirt(kubevirt(provider.kubevirt(), cluster))
                .openstack(openstack(provider.openstack(), cluster))
                .vmwareCloudDirector(director(provider.vmwareCloudDirector(), cluster))
                .external(provider.external() || !WITHOUT_CONTROLLER.contains(provider.name()))
                .build();
    }

    private static @Nullable Hetzner hetzner(@Nullable Hetzner hetzner, String cluster) {
        if (hetzner == null || hetzner.controlPlane() == null) {
            return hetzner;
        }
        HetznerLoadBalancer balancer = hetzner.controlPlane().loadBalancer();
        return new Hetzner(
                hetzner.networkID(),
                new HetznerControlPlane(new HetznerLoadBalancer(
                        either(balancer.name(), cluster + "-kubeapi"),
                        balancer.type(),
                        balancer.location(),
                        balancer.publicIP(),
                        balancer.labels())));
    }

    private static @Nullable Kubevirt kubevirt(@Nullable Kubevirt kubevirt, String cluster) {
        if (kubevirt == null
                || kubevirt.controlPlane() == null
                || kubevirt.controlPlane().loadBalancer() == null) {
            return kubevirt;
        }
        KubevirtLoadBalancer balancer = kubevirt.controlPlane().loadBalancer();
        return new Kubevirt(
                kubevirt.infraNamespace(),
                kubevirt.zoneAndRegionEnabled(),
                kubevirt.loadBalancerEnabled(),
                new KubevirtControlPlane(new KubevirtLoadBalancer(
                        either(balancer.name(), service(cluster, "-kubeapi")),
                        balancer.serviceType(),
                        balancer.annotations())),
                kubevirt.storageClasses(),
                kubevirt.volumeSnapshotClasses());
    }

    private static @Nullable Openstack openstack(@Nullable Openstack openstack, String cluster) {
        if (openstack == null || openstack.controlPlane() == null) {
            return openstack;
        }
        OpenstackLoadBalancer balancer = openstack.controlPlane().loadBalancer();
        return new Openstack(new OpenstackControlPlane(
                new OpenstackLoadBalancer(either(balancer.name(), cluster + "-kube-apiserver"), balancer.poolID())));
    }

    private static @Nullable VmwareCloudDirector director(@Nullable VmwareCloudDirector director, String cluster) {
        return director == null
                ? null
                : new VmwareCloudDirector(either(director.vApp(), cluster), director.storageProfile());
    }

    /** Unlike a cluster name, a Service name cannot contain dots or exceed 63 characters. */
    private static String service(String cluster, String end) {
        String name = cluster.replace('.', '-');
        return name.substring(0, Math.min(name.length(), LONGEST_SERVICE - end.length())) + end;
    }
}
