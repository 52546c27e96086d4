package dev.kubeone.steps.pki;

import static dev.kubeone.steps.pki.PkiCheck.PKI;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.kubeadm.KubeadmConfig;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.HostStep;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptStep;
import dev.kubeone.steps.step.StepContext;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Certificates of a control plane that nobody trusts. They have ended, that of its kubelet included, which does not start
 * without; or another authority has signed them. Its etcd may trust no other member and none may trust it, so there is no API
 * to wait for until enough control planes have theirs.
 */
public final class RenewExpiredCertificates implements HostStep<RenewExpiredCertificates.Inputs>, ScriptStep {
    public record Inputs(String kubeadmConfig, String node) {}

    @Override
    public String title() {
        return "renew certificates that nobody trusts";
    }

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
                        .inputs(new Inputs(new KubeadmConfig(view).upgrade(host), host.nodeName()))
                        .policy(300, 3, false)
                        .mayInterrupt()
                        .planned();
    }

    @Override
    public Script script(String variant) {
        return Script.of(getClass()).with("controlplane/api-server.sh", "pki/certificates.sh");
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        return context.runJob(script(""), inputs);
    }
}
