package dev.kubeone.steps.controlplane;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.apiserver.ControlPlaneFiles;
import dev.kubeone.steps.apiserver.Encryption;
import dev.kubeone.steps.encryption.EncryptionSecrets;
import dev.kubeone.steps.encryption.KeyChange;
import dev.kubeone.steps.kubeadm.ComponentFlags;
import dev.kubeone.steps.kubeadm.KubeadmConfig;
import dev.kubeone.steps.kubeadm.PodPatches;
import dev.kubeone.steps.kubeadm.ProgramFlags;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.HostStep;
import dev.kubeone.steps.step.ManagedFiles;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.NodeVersion;
import dev.kubeone.steps.step.ScriptStep;
import dev.kubeone.steps.step.StepContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Updates the flags of a running API server, and the files that they reference, to match the manifest. */
public final class ConfigureApiServer implements HostStep<ConfigureApiServer.Inputs>, ScriptStep {
    private static final String MANIFEST = "/etc/kubernetes/manifests/kube-apiserver.yaml";

    public record Inputs(
            String kubeadmConfig,
            Optional<String> kubernetesVersion,
            ProgramFlags.Inputs flags,
            ControlPlaneFiles.Inputs files,
            Encryption.Inputs encryption,
            PodPatches.Inputs patches) {}

    @Override
    public String title() {
        return "configure the API server";
    }

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        var differences = differences(view, host);
        return differences.isEmpty()
                ? Optional.empty()
                : Need.of(this, host, differences)
                        .inputs(new Inputs(
                                new KubeadmConfig(view).upgrade(host),
                                Optional.of(host.facts().components().version("kube-apiserver")),
                                ProgramFlags.of(view.manifest()),
                                ControlPlaneFiles.inputs(view),
                                Encryption.inputs(view.manifest()),
                                PodPatches.inputs(view, host)))
                        .timeoutSeconds(900)
                        .attempts(3)
                        .mayInterrupt()
                        .planned();
    }

    /**
     * Returns the reasons to reconfigure the API server. There are none during a pending or unfinished upgrade, which
     * reconfigures it anyway.
     */
    private static List<Difference> differences(ClusterView view, HostView host) {
        var components = host.facts().components();
        if (!host.controlPlane()
                || !host.member()
                || components.apiServerFlags().isEmpty()
                || NodeVersion.controlPlaneDiffers(view, host)) {
            return List.of();
        }
        var files = ControlPlaneFiles.of(view.manifest(), view.files()).stream()
                .flatMap(file -> ManagedFiles.withDigest(host, file.path(), file.digest()).stream());
        return Stream.of(
                        flags(components.apiServerFlags(), view, host).stream(),
                        files,
                        EncryptionSecrets.difference(view, host).stream())
                .flatMap(each -> each)
                .toList();
    }

    /** Manual changes are first reverted from the record. */
    private static List<Difference> flags(Map<String, String> seen, ClusterView view, HostView host) {
        return host.facts().record().drifts().stream()
                        .anyMatch(drift -> drift.path().equals(MANIFEST))
                ? List.of()
                : ComponentFlags.differences(ComponentFlags.API_SERVER, seen, view, host);
    }

    @Override
    public Script script(String variant) {
        return Script.of(getClass())
                .with(
                        "kubelet/record.sh",
                        "encryption/encryption.sh",
                        "controlplane/api-server.sh",
                        "kubelet/respawn.sh",
                        "kubeadm/program-flags.sh",
                        "kubeadm/render.sh",
                        "kubeadm/patches.sh",
                        "files/undo.sh",
                        "kubelet/static-pods.sh");
    }

    @Override
    public Set<String> secrets() {
        return EncryptionSecrets.NAMES;
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        return context.runJob(script(""), inputs, () -> {
            KeyChange.check(context, inputs.encryption());
            return EncryptionSecrets.givenOrShared(context, inputs.encryption());
        });
    }
}
