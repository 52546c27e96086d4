package dev.kubeone.model.manifest;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The settings that runs derive or depend on. The general fields of a manifest must not set them. */
public final class OwnedSettings {
    private static final String FIXED = "Remove it. Runs depend on its value";

    /** Flag patterns by component, with what to do instead. */
    private static final Map<String, Map<String, String>> FLAGS = Map.of(
            "apiServer",
            Map.of(
                    "advertise-address", "Set the host's privateAddress",
                    "secure-port|etcd-(servers|cafile|certfile|keyfile)|tls-(cert|private-key)-file", FIXED,
                    "service-cluster-ip-range", "Set clusterNetwork.serviceSubnet",
                    "service-node-port-range", "Set clusterNetwork.nodePortRange",
                    "tls-cipher-suites", "Set tlsCipherSuites.apiServer",
                    "encryption-provider-config", "Set features.encryptionProviders",
                    "anonymous-auth", "Set it under flags",
                    "feature-gates", "Set featureGates"),
            "controllerManager",
            Map.of(
                    "cluster-cidr|service-cluster-ip-range|node-cidr-mask-size(-ipv[46])?",
                            "Set it under clusterNetwork",
                    "kubeconfig|cluster-name", FIXED,
                    "feature-gates", "Set featureGates"),
            "scheduler",
            Map.of("kubeconfig", FIXED, "feature-gates", "Set featureGates"),
            "etcd",
            Map.of(
                    "name|data-dir|wal-dir|config-file|force-new-cluster|initial-(cluster.*|advertise-peer-urls)",
                            FIXED,
                    "advertise-client-urls|listen-(client|peer)-urls|(peer-)?(cert-file|key-file|trusted-ca-file)",
                            FIXED,
                    "quota-backend-bytes", "Set quotaBackendBytes",
                    "auto-compaction-mode", "Set autoCompactionMode",
                    "auto-compaction-retention", "Set autoCompactionRetention",
                    "cipher-suites", "Set tlsCipherSuites.etcd"));

    private static final Map<String, String> KUBELET = Map.of(
            "apiVersion|kind|cgroupDriver|containerRuntimeEndpoint|staticPodPath|healthzPort",
            FIXED,
            "rotateCertificates|serverTLSBootstrap|tlsCertFile|tlsPrivateKeyFile|authentication\\.x509.*",
            FIXED,
            "clusterDomain",
            "Set clusterNetwork.serviceDomainName",
            "clusterDNS",
            "Set clusterNetwork.clusterDNS",
            "tlsCipherSuites",
            "Set tlsCipherSuites.kubelet",
            "containerLogMax(Size|Files)",
            "Set it under loggingConfig");

    private static final Map<String, String> KUBE_PROXY = Map.of(
            "apiVersion|kind|hostnameOverride|clientConnection\\.kubeconfig", FIXED,
            "clusterCIDR", "Set clusterNetwork.podSubnet",
            "mode", "Set iptables, ipvs or nftables next to extraConfig",
            "ipvs\\.(scheduler|excludeCIDRs|strictARP|tcpTimeout|tcpFinTimeout|udpTimeout)",
                    "Set it under clusterNetwork.kubeProxy.ipvs");

    private OwnedSettings() {}

    /**
     * Returns what to do instead of setting the flag, or empty if it may be set.
     *
     * @param component its field in {@code controlPlaneComponents}
     */
    public static Optional<String> flag(String component, String name) {
        return find(FLAGS.getOrDefault(component, Map.of()), name);
    }

    /** @param path the field names from the root of the configuration, joined by dots */
    public static Optional<String> kubelet(String path) {
        return KubeletField.isField(path.split("\\.", 2)[0])
                ? Optional.of("Set it next to extraConfig")
                : find(KUBELET, path);
    }

    /** @param path as for {@link #kubelet} */
    public static Optional<String> kubeProxy(String path) {
        return find(KUBE_PROXY, path);
    }

    /** Returns the prefix of the API server flags of each enabled feature, with the feature's field. */
    public static Map<String, String> featureFlags(Features features) {
        var prefixes = new TreeMap<String, String>();
        if (features.staticAuditLog().enable()) {
            prefixes.put("audit-policy-file", "features.staticAuditLog");
            prefixes.put("audit-log-path", "features.staticAuditLog");
        }
        if (features.openidConnect().enable()) {
            prefixes.put("oidc-", "features.openidConnect");
        }
        if (features.authenticationConfiguration().enable()) {
            prefixes.put("authentication-config", "features.authenticationConfiguration");
        }
        return prefixes;
    }

    /** Whether runs or kubeadm write this file, so that two steps would undo each other. */
    public static boolean file(String path) {
        return path.matches("/var/lib/(kubeone|etcd)/.*|/var/lib/kubelet/(config\\.yaml|kubeadm-flags\\.env|pki/.*)"
                + "|/etc/(kubeone|kubernetes/(kubeone|kubelet\\.conf\\.d|pki/(etcd|kubeone)))/.*|/etc/containerd/config\\.toml"
                + "|/etc/kubernetes/(admin|super-admin|kubelet|controller-manager|scheduler)\\.conf"
                + "|/etc/kubernetes/manifests/(etcd|kube-(apiserver|controller-manager|scheduler))\\.yaml"
                + "|/etc/kubernetes/pki/(ca|sa|apiserver(-etcd-client|-kubelet-client)?|front-proxy-(ca|client))\\.(crt|key|pub)"
                + "|.*/(10-kubeadm|00-kubeone-limits|(zzz-|10-)?kubeone(-proxy)?)\\.conf");
    }

    private static Optional<String> find(Map<String, String> patterns, String name) {
        return patterns.entrySet().stream()
                .filter(pattern -> name.matches(pattern.getKey()))
                .map(Map.Entry::getValue)
                .findFirst();
    }
}
