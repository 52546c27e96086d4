package dev.kubeone.steps.join;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.apiserver.ControlPlaneFiles;
import dev.kubeone.steps.apiserver.Encryption;
import dev.kubeone.steps.encryption.EncryptionSecrets;
import dev.kubeone.steps.kubeadm.KubeadmConfig;
import dev.kubeone.steps.kubeadm.PodPatches;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Uses;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostScript;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.StepContext;
import java.util.Optional;
import java.util.Set;

/** Initializes the first control plane. */
@Does(value = "kubeadm init", startsNode = true)
@Uses({
    "encryption/encryption.sh",
    "endpoint/own-endpoint.sh",
    "pki/bundle.sh",
    "pki/user-files.sh",
    "kubeadm/render.sh",
    "kubeadm/patches.sh",
    "packages/pull.sh",
    "etcd/data/scratch.sh",
    "join/found-etcd.sh",
    "kubelet/kubelet-says.sh",
    "kubelet/static-pods.sh",
    "join/earlier-node.sh"
})
public final class KubeadmInit implements HostScript<KubeadmInit.Inputs> {
    /** @param seed a directory on the host with the CAs and etcd data to start from */
    public record Inputs(
            String kubeadmConfig,
            ControlPlaneFiles.Inputs files,
            Encryption.Inputs encryption,
            Optional<String> endpoint,
            Optional<Integer> endpointPort,
            Optional<String> seed,
            PodPatches.Inputs patches) {}

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        return planned(view, host, Optional.empty());
    }

    /** Plans the step with the CAs and etcd data of a backup, which an earlier step has put into the directory. */
    public Optional<PlannedStep> seeded(ClusterView view, HostView host, String directory) {
        return planned(view, host, Optional.of(directory));
    }

    private Optional<PlannedStep> planned(ClusterView view, HostView host, Optional<String> seed) {
        if (host.member()) {
            return Optional.empty();
        }
        var reason = host.facts().cluster().any()
                ? "an earlier initialization did not finish"
                : "there is no control plane yet";
        return Need.of(this, host, reason)
                .inputs(new Inputs(
                        new KubeadmConfig(view).init(host),
                        ControlPlaneFiles.inputs(view),
                        Encryption.inputs(view.manifest()),
                        Optional.of(view.manifest().apiEndpoint().host()),
                        Optional.of(view.manifest().apiEndpoint().port()),
                        seed,
                        PodPatches.inputs(view, host)))
                // Allows four minutes for kubeadm to start the API server and eight for the load balancer to detect it.
                .timeoutSeconds(900)
                .attempts(3)
                .interruptible()
                .planned();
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
