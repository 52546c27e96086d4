package dev.kubeone.model.secret;

import dev.kubeone.model.manifest.ControlPlane;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.StaticWorkers;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** A password that an operator types belongs to one request. Nothing that outlives the request has it. */
public final class SudoPasswords {

    /** The {@linkplain SecretRef#origin origin} of a typed password. */
    public static final String PROMPT = "prompt";

    private SudoPasswords() {}

    /** Gives a typed password to the hosts that have none. */
    public static KubeOneCluster withPrompted(KubeOneCluster manifest, String sealed) {
        var marked = SecretRef.withOrigin(sealed, PROMPT);
        return changed(manifest, hosts -> changed(hosts, own -> own.isEmpty() ? marked : own));
    }

    public static KubeOneCluster withoutPrompted(KubeOneCluster manifest) {
        return changed(manifest, SudoPasswords::withoutPrompted);
    }

    public static List<HostConfig> withoutPrompted(List<HostConfig> hosts) {
        return changed(hosts, own -> SecretRef.origin(own).equals(Optional.of(PROMPT)) ? "" : own);
    }

    /** Gives the hosts of earlier manifests the passwords that the current request has from the same source. */
    public static List<HostConfig> current(List<HostConfig> former, KubeOneCluster now) {
        return changed(
                former,
                stored -> source(stored)
                        .flatMap(source -> now.hosts().stream()
                                .map(HostConfig::sudoPassword)
                                .filter(own -> SecretRef.origin(own).equals(Optional.of(source)))
                                .findFirst())
                        .orElse(stored));
    }

    /** Earlier releases stored a typed password, without an origin. */
    private static Optional<String> source(String stored) {
        return SecretRef.origin(stored)
                .or(() -> Optional.of(PROMPT).filter(any -> stored.isEmpty() || stored.startsWith("sealed:")));
    }

    private static KubeOneCluster changed(KubeOneCluster manifest, UnaryOperator<List<HostConfig>> change) {
        return manifest.withHosts(
                new ControlPlane(
                        change.apply(manifest.controlPlane().hosts()),
                        manifest.controlPlane().nodeSets()),
                new StaticWorkers(change.apply(manifest.staticWorkers().hosts())));
    }

    private static List<HostConfig> changed(List<HostConfig> hosts, UnaryOperator<String> password) {
        return hosts.stream()
                .map(host -> host.toBuilder()
                        .sudoPassword(password.apply(host.sudoPassword()))
                        .build())
                .toList();
    }
}
