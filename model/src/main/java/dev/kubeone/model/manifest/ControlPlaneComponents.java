package dev.kubeone.model.manifest;

import dev.kubeone.catalog.releases.KubernetesReleases;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Settings for control plane components. They take precedence over the built-in settings. */
public record ControlPlaneComponents(Component controllerManager, Component scheduler, Component apiServer, Etcd etcd) {
    static final ControlPlaneComponents DEFAULTS =
            new ControlPlaneComponents(Component.DEFAULTS, Component.DEFAULTS, Component.DEFAULTS, Etcd.DEFAULTS);

    public ControlPlaneComponents {
        controllerManager = controllerManager == null ? Component.DEFAULTS : controllerManager;
        scheduler = scheduler == null ? Component.DEFAULTS : scheduler;
        apiServer = apiServer == null ? Component.DEFAULTS : apiServer;
        etcd = etcd == null ? Etcd.DEFAULTS : etcd;
    }

    /** @param flags flags without leading dashes, such as {@code v: "4"} */
    public record Component(Map<String, String> flags, Map<String, Boolean> featureGates) {
        static final Component DEFAULTS = new Component(Map.of(), Map.of());

        public Component {
            flags = flags == null ? Map.of() : Sorted.copyOf(flags);
            featureGates = featureGates == null ? Map.of() : Sorted.copyOf(featureGates);
        }
    }

    /**
     * @param quotaBackendBytes the maximum database size, or null for the etcd default
     * @param autoCompactionRetention how much history to retain, or "" to rely on compaction by the API server
     * @param autoCompactionMode {@code periodic}, {@code revision}, or ""
     * @param version such as {@code 3.6.11}, or "" for the one that kubeadm selects
     */
    public record Etcd(
            @Nullable Long quotaBackendBytes,
            String autoCompactionRetention,
            String autoCompactionMode,
            String version) {
        static final Etcd DEFAULTS = new Etcd(null, "", "", "");

        public Etcd {
            version = version == null ? "" : version;
        }

        /** The image tag of {@link #version}, if that Kubernetes version ships the same minor release of etcd. */
        public Optional<String> imageTag(String kubernetes) {
            var plain = version.replaceFirst("^v", "");
            return KubernetesReleases.bundled()
                    .of(kubernetes)
                    .map(release -> release.etcd().substring(0, release.etcd().lastIndexOf('.') + 1))
                    .filter(plain::startsWith)
                    .map(minor -> plain.contains("-") ? plain : plain + "-0");
        }
    }
}
