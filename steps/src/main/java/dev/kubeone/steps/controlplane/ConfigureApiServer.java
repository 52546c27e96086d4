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
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostScript;
import dev.kubeone.steps.step.ManagedFiles;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.NodeVersion;
import dev.kubeone.steps.step.StepContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Updates the flags of a running API server, and the files that they reference, to match the manifest. It also does the
 * host's {@link ConfigureComponents}, because etcd's restart would otherwise stop the API server a second time.
 */
@Does("configure the API server")
public final class ConfigureApiServer implements HostScript<ConfigureApiServer.Inputs> {
    private static final String MANIFEST = "/etc/kubernetes/manifests/kube-apiserver.yaml";

    /** @param components the other components to update, separated by spaces */
    public record Inputs(
            String kubeadmConfig,
            Optional<String> kubernetesVersion,
            ProgramFlags.Inputs flags,
            ControlPlaneFiles.Inputs files,
            Encryption.Inputs encryption,
            PodPatches.Inputs patches,
            Optional<String> components) {}

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        var differences = differences(view, host);
        if (differences.isEmpty()) {
            return Optional.empty();
        }
        var others = ConfigureComponents.differences(view, host);
        var all = Stream.concat(differences.stream(), others.values().stream().flatMap(List::stream));
        return Need.of(this, host, all.toList())
                .title(others.isEmpty() ? title() : "configure the control plane")
                .inputs(new Inputs(
                        new KubeadmConfig(view).upgrade(host),
                        Optional.of(host.facts().components().version("kube-apiserver")),
                        ProgramFlags.of(view.manifest()),
                        ControlPlaneFiles.inputs(view),
                        Encryption.inputs(view.manifest()),
                        PodPatches.inputs(view, host),
                        Optional.of(String.join(" ", others.keySet())).filter(any -> !others.isEmpty())))
                .timeoutSeconds(others.isEmpty() ? 900 : 2400)
                .attempts(3)
                .mayInterrupt()
                .planned();
    }

    /**
     * Returns the reasons to reconfigure the API server. There are none during a pending or unfinished upgrade, which
     * reconfigures it anyway.
     */
    static List<Difference> differences(ClusterView view, HostView host) {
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
        return ConfigureComponents.withFunctions(Script.of(getClass()))
                .with("encryption/encryption.sh", "controlplane/api-server.sh");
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
