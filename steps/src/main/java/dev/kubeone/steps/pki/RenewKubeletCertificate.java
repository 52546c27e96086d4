package dev.kubeone.steps.pki;

import static dev.kubeone.steps.pki.PkiCheck.PKI;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.join.Join;
import dev.kubeone.steps.kubeadm.KubeadmConfig;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Uses;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostScript;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.StepContext;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Renews the client certificate of a worker's kubelet. The kubelet cannot rotate a certificate that has expired or was
 * truncated by a power failure, so it is bootstrapped again with a token. On any node, an embedded certificate is replaced with
 * the one that the kubelet rotates.
 */
@Does("renew kubelet client certificate")
@Uses({"kubelet/kubelet-says.sh", "pki/certificates.sh"})
public final class RenewKubeletCertificate implements HostScript<RenewKubeletCertificate.Inputs> {
    public record Inputs(String discovery) {}

    @Override
    public boolean wanted(ClusterView view, HostView host) {
        return host.member();
    }

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        if (!host.member()) {
            return Optional.empty();
        }
        var ended = host.facts().cluster().expired()
                ? Stream.of("the kubelet client certificate has expired or is missing")
                : Stream.<String>empty();
        // A control plane signs its own; see RenewExpiredCertificates.
        var invalid = host.controlPlane() ? Stream.<String>empty() : Stream.concat(ended, PKI.otherUser(host));
        var embedded = Stream.of(
                        "/etc/kubernetes/kubelet.conf embeds a client certificate, which the kubelet does not rotate")
                .filter(any -> PKI.of(host).embeddedKubeletCertificate());
        var why = Stream.concat(invalid, embedded).map(Difference::because).toList();
        return why.isEmpty()
                ? Optional.empty()
                : Need.of(this, host, why)
                        .inputs(new Inputs(new KubeadmConfig(view).discovery()))
                        .timeoutSeconds(300)
                        .skippable()
                        .planned();
    }

    @Override
    public Set<String> secrets() {
        return Join.TOKEN;
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        return new Join(context, false).run(script(""), inputs, Optional.empty());
    }
}
