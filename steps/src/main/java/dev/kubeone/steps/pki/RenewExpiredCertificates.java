package dev.kubeone.steps.pki;

import static dev.kubeone.steps.pki.PkiCheck.PKI;

import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.kubeadm.KubeadmConfig;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Uses;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostScript;
import dev.kubeone.steps.step.Need;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Renews control plane certificates that have expired or are signed by another CA. This includes the kubelet's
 * certificate, without which the kubelet does not start. The etcd members may not trust each other, so the step does
 * not wait for the API, which is unavailable until enough control planes are repaired.
 */
@Does("renew expired or untrusted certificates")
@Uses({"controlplane/api-server.sh", "kubelet/respawn.sh", "pki/certificates.sh", "pki/bundle.sh", "pki/user-pods.sh"})
public final class RenewExpiredCertificates implements HostScript<RenewExpiredCertificates.Inputs> {
    public record Inputs(String kubeadmConfig, String node) {}

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        var components = host.facts().components();
        if (!host.controlPlane()
                || !host.member()
                || components.version("kube-apiserver").isEmpty()) {
            return Optional.empty();
        }
        var expired = components.certificatesHoldSeconds() <= 0
                || host.facts().cluster().expired();
        var differences = Stream.of(
                        expired ? Stream.of("certificates have expired") : Stream.<String>empty(),
                        PKI.otherUser(host),
                        PKI.untrusted(host))
                .flatMap(why -> why)
                .map(Difference::because)
                .toList();
        return differences.isEmpty()
                ? Optional.empty()
                : Need.of(this, host, differences)
                        .inputs(new Inputs(new KubeadmConfig(view).certificates(host), host.nodeName()))
                        .timeoutSeconds(300)
                        .attempts(3)
                        .mayInterrupt()
                        .planned();
    }
}
