package dev.kubeone.manifests.fields;

import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.model.manifest.ApiEndpoint;
import dev.kubeone.model.manifest.CertificateAuthority;
import dev.kubeone.model.manifest.CloudProvider;
import dev.kubeone.model.manifest.ClusterNetwork;
import dev.kubeone.model.manifest.Cni;
import dev.kubeone.model.manifest.ContainerRuntime;
import dev.kubeone.model.manifest.Containerd;
import dev.kubeone.model.manifest.Features;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.MachineController;
import dev.kubeone.model.manifest.OperatingSystemManager;
import dev.kubeone.model.manifest.Proxy;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Applies the defaults that depend on other fields of the manifest. Idempotent. */
public final class ClusterDefaults {
    /** Pod MTU for providers whose network MTU is not 1500 bytes. */
    private static final Map<String, Integer> MTU =
            Map.of("aws", 8951, "gce", 1410, "hetzner", 1400, "openstack", 1400);

    private static final int USUAL_MTU = 1450;

    private ClusterDefaults() {}

    public static KubeOneCluster filled(KubeOneCluster cluster, KubernetesReleases releases) {
        CloudProvider provider = ProviderDefaults.filled(cluster.cloudProvider(), cluster.name());
        ClusterNetwork network = network(cluster.clusterNetwork(), provider);
        boolean machines =
                deployed(cluster.machineController().deploy(), !provider.name().equals("none"));
        OperatingSystemManager manager = cluster.operatingSystemManager();
        return cluster.toBuilder()
                .apiEndpoint(
                        endpoint(cluster.apiEndpoint(), cluster.controlPlane().hosts()))
                .cloudProvider(provider)
                .containerRuntime(new ContainerRuntime(containerd(cluster, releases)))
                .clusterNetwork(network)
                .features(hardened(cluster.features()))
                .proxy(proxy(cluster.proxy(), network))
                .machineController(new MachineController(machines))
                .operatingSystemManager(new OperatingSystemManager(
                        deployed(manager.deploy(), machines), manager.enableNonRootDeviceOwnership()))
                .certificateAuthority(authority(cluster.certificateAuthority(), cluster.caBundle()))
                .build();
    }

    /** The CIS benchmark requires an audit log with this minimum retention. */
    private static Features hardened(Features features) {
        if (!features.cisHardening().enable()) {
            return features;
        }
        var log = features.staticAuditLog().config();
        var retained = new Features.AuditLogConfig(
                log.policyFilePath(),
                log.logPath(),
                Math.max(log.logMaxAge(), 30),
                Math.max(log.logMaxBackup(), 10),
                Math.max(log.logMaxSize(), 100));
        return features.toBuilder()
                .staticAuditLog(new Features.StaticAuditLog(true, retained))
                .build();
    }

    private static boolean deployed(@Nullable Boolean given, boolean otherwise) {
        return given == null ? otherwise : given;
    }

    private static ApiEndpoint endpoint(ApiEndpoint endpoint, List<HostConfig> hosts) {
        if (!endpoint.host().isEmpty() || hosts.isEmpty()) {
            return endpoint;
        }
        var host = endpoint.builtIn() ? endpoint.virtualIP() : hosts.get(0).publicAddress();
        return endpoint.toBuilder().host(host).build();
    }

    private static ClusterNetwork network(ClusterNetwork network, CloudProvider provider) {
        Cni cni = network.cni();
        if (cni.canal() == null || cni.canal().mtu() != null) {
            return network;
        }
        return network.with(cni.with(new Cni.Canal(MTU.getOrDefault(provider.name(), USUAL_MTU))));
    }

    private static CertificateAuthority authority(CertificateAuthority authority, String oldBundle) {
        return authority.bundle().isEmpty()
                ? new CertificateAuthority(
                        oldBundle,
                        authority.file(),
                        authority.certificateValidityPeriod(),
                        authority.caCertificateValidityPeriod())
                : authority;
    }

    private static Containerd containerd(KubeOneCluster cluster, KubernetesReleases releases) {
        Containerd containerd = cluster.containerRuntime().containerd();
        String version = cluster.versions().kubernetes();
        if (!containerd.sandboxImage().isEmpty() || !releases.supports(version)) {
            return containerd;
        }
        String image =
                releases.pauseImage(version, cluster.registryConfiguration().overwriteRegistry());
        return new Containerd(containerd.registries(), containerd.deviceOwnershipFromSecurityContext(), image);
    }

    private static Proxy proxy(Proxy proxy, ClusterNetwork network) {
        if (!proxy.configured()) {
            return proxy;
        }
        Set<String> direct = new LinkedHashSet<>(List.of(
                "127.0.0.0/8", "localhost", network.serviceDomainName(), network.podSubnet(), network.serviceSubnet()));
        if (network.hasIpv6()) {
            direct.addAll(List.of("::1/128", network.podSubnetIPv6(), network.serviceSubnetIPv6()));
        }
        Arrays.stream(proxy.noProxy().split(",", -1))
                .map(String::strip)
                .filter(entry -> !entry.isEmpty())
                .forEach(direct::add);
        return new Proxy(proxy.http(), proxy.https(), String.join(",", direct), proxy.username(), proxy.password());
    }
}
