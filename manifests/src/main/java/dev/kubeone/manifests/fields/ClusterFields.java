package dev.kubeone.manifests.fields;

import dev.kubeone.manifests.schema.Shape;
import dev.kubeone.manifests.schema.Shapes;
import dev.kubeone.model.fields.HostKeyText;
import dev.kubeone.model.fields.VersionText;
import dev.kubeone.model.manifest.ApiEndpoint;
import dev.kubeone.model.manifest.ClusterNetwork;
import dev.kubeone.model.manifest.Features;
import dev.kubeone.model.manifest.HelmRelease;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.UpgradePolicy;
import dev.kubeone.model.manifest.Versions;
import java.util.Set;

/** The shape of a manifest, with the defaults that depend on other fields of the same block. */
public final class ClusterFields {
    public static final Shape<KubeOneCluster> SHAPE = new Shapes(ClusterFields::completed).of(KubeOneCluster.class);

    private ClusterFields() {}

    private static Object completed(Object block, Set<String> given) {
        if (block instanceof HostConfig host) {
            return host(host);
        } else if (block instanceof ApiEndpoint endpoint) {
            return endpoint(endpoint, given);
        } else if (block instanceof ClusterNetwork network && network.hasIpv6()) {
            return network.toBuilder()
                    .podSubnetIPv6(either(network.podSubnetIPv6(), "fd01::/48"))
                    .serviceSubnetIPv6(either(network.serviceSubnetIPv6(), "fd02::/120"))
                    .build();
        } else if (block instanceof HelmRelease release && release.releaseName().isEmpty()) {
            return release.toBuilder()
                    .releaseName(release.chart().replaceAll("/+$", "").replaceFirst(".*/", ""))
                    .build();
        } else if (block instanceof Versions versions) {
            return new Versions(VersionText.trimmed(versions.kubernetes()));
        } else if (block instanceof UpgradePolicy policy) {
            return policy.toBuilder()
                    .through(policy.through().stream().map(VersionText::trimmed).toList())
                    .build();
        } else if (block instanceof Features.EncryptionProviders encryption) {
            return Features.EncryptionProviders.of(
                    given.contains("enable") ? encryption.enable() : null, encryption.customEncryptionConfiguration());
        }
        return block instanceof Features.NodeLocalDns cache ? Features.NodeLocalDns.of(cache.deploy()) : block;
    }

    private static HostConfig host(HostConfig host) {
        return host.toBuilder()
                .publicAddress(either(host.publicAddress(), host.privateAddress()))
                .privateAddress(either(host.privateAddress(), host.publicAddress()))
                .sshHostPublicKey(HostKeyText.line(host.sshHostPublicKey()).orElse(""))
                .sshAgentSocket(
                        either(host.sshAgentSocket(), host.sshPrivateKeyFile().isEmpty() ? "env:SSH_AUTH_SOCK" : ""))
                .bastionUser(either(host.bastionUser(), host.sshUsername()))
                .bastionHostPublicKey(
                        HostKeyText.line(host.bastionHostPublicKey()).orElse(""))
                .build();
    }

    /** The default of the watchdog is not stored, so that the digests of existing manifests stay the same. */
    private static ApiEndpoint endpoint(ApiEndpoint endpoint, Set<String> given) {
        return endpoint.toBuilder()
                .port(given.contains("port") || !endpoint.builtIn() ? endpoint.port() : ApiEndpoint.BUILT_IN_PORT)
                .watchdog(Boolean.FALSE.equals(endpoint.watchdog()) ? Boolean.FALSE : null)
                .build();
    }

    static String either(String given, String otherwise) {
        return given.isEmpty() ? otherwise : given;
    }
}
