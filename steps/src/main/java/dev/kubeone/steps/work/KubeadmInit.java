package dev.kubeone.steps.work;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.planning.ClusterView;
import dev.kubeone.steps.planning.HostView;
import dev.kubeone.steps.render.ControlPlaneFiles;
import dev.kubeone.steps.render.Encryption;
import dev.kubeone.steps.render.KubeadmConfig;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.HostStep;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptStep;
import dev.kubeone.steps.step.StepContext;
import java.util.Optional;
import java.util.Set;

/** The first control plane. */
public final class KubeadmInit implements HostStep<KubeadmInit.Inputs>, ScriptStep {
    /** What it must know. */
    public record Inputs(
            String kubeadmConfig,
            ControlPlaneFiles.Inputs files,
            Encryption.Inputs encryption,
            Optional<String> endpoint,
            Optional<Integer> endpointPort) {}

    @Override
    public String name() {
        return "KubeadmInit";
    }

    @Override
    public Class<Inputs> inputType() {
        return Inputs.class;
    }

    @Override
    public String title() {
        return "kubeadm init";
    }

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        if (host.member()) {
            return Optional.empty();
        }
        var reason = host.facts().cluster().any()
                ? "an earlier initialisation did not end"
                : "there is no control plane yet";
        return Need.of(this, host, reason)
                .inputs(new Inputs(
                        new KubeadmConfig(view).init(host),
                        ControlPlaneFiles.inputs(view),
                        Encryption.inputs(view.manifest()),
                        Optional.of(view.manifest().apiEndpoint().host()),
                        Optional.of(view.manifest().apiEndpoint().port())))
                // kubeadm has four minutes for the API server, a load balancer eight to see it.
                .policy(900, 3, false)
                .interruptible()
                .planned();
    }

    @Override
    public Script script(String variant) {
        return Script.of(name())
                .with(
                        "kubernetes/encryption.sh",
                        "kubernetes/own-endpoint.sh",
                        "kubernetes/kubelet-says.sh",
                        "kubernetes/static-pods.sh",
                        "kubernetes/earlier-node.sh");
    }

    @Override
    public Class<Inputs> environment() {
        return Inputs.class;
    }

    @Override
    public Set<String> secrets() {
        return EncryptionSecrets.NAMES;
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        return context.runJob(script(""), inputs, () -> EncryptionSecrets.given(context, inputs.encryption()));
    }
}
