package dev.kubeone.steps.operation.upgrade;

import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.kubeadm.KubeadmConfig;
import dev.kubeone.steps.kubeadm.ProgramFlags;
import dev.kubeone.steps.packages.KubernetesPrograms;
import dev.kubeone.steps.packages.Repositories;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostScript;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.NodeVersion;
import dev.kubeone.steps.step.StepContext;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the packages and pulls the images of one version before a multi-release upgrade starts. Otherwise an
 * unavailable version, or one that rejects a flag or feature gate, would be detected midway.
 */
@Does("find packages and images")
public final class FindVersion implements HostScript<FindVersion.Inputs> {
    private static final List<String> CONTROL_PLANE =
            List.of("kube-apiserver", "kube-controller-manager", "kube-scheduler", "kube-proxy");
    private static final List<String> WORKER = List.of("kube-proxy");

    /**
     * @param images one per line
     * @param kubeadmConfig present on control planes, if it has feature gates
     * @param kubeletConfigFrom present if the host gets this version's kubelet
     */
    public record Inputs(
            KubernetesPrograms programs,
            String kubernetesRepository,
            String images,
            ProgramFlags.Inputs flags,
            Optional<String> kubeadmConfig,
            Optional<String> kubeletConfigFrom) {}

    /** Plans the step for the target version, unless the host already runs it. */
    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        return NodeVersion.upgraded(view, host) ? Optional.empty() : planned(view, host, "kubeadm kubelet kubectl");
    }

    /** Plans the step for an intermediate version that only the control plane uses. */
    public Optional<PlannedStep> forControlPlane(ClusterView view, HostView host) {
        return planned(view, host, host.controlPlane() ? "kubeadm" : "");
    }

    private Optional<PlannedStep> planned(ClusterView view, HostView host, String packages) {
        var repositories = new Repositories(view.manifest(), host);
        var kubeadmGates = !view.manifest().kubeadm().featureGates().isEmpty();
        var flags = host.controlPlane() ? ProgramFlags.of(view.manifest()) : ProgramFlags.Inputs.NONE;
        return Need.of(this, host, "all versions on the upgrade path must be available first")
                .inputs(new Inputs(
                        KubernetesPrograms.of(view, host, view.version(), packages),
                        repositories.kubernetes(),
                        images(view, host, flags),
                        flags,
                        Optional.of(host)
                                .filter(any -> kubeadmGates && host.controlPlane())
                                .map(new KubeadmConfig(view)::init),
                        Optional.of("manifest").filter(any -> packages.contains("kubelet"))))
                .timeoutSeconds(1800)
                .planned();
    }

    private static String images(ClusterView view, HostView host, ProgramFlags.Inputs flags) {
        var own = view.manifest().registryConfiguration().overwriteRegistry();
        var registry = own.isEmpty() ? KubernetesReleases.REGISTRY : own;
        var components =
                (host.controlPlane() ? CONTROL_PLANE : WORKER).stream().map(name -> name + ":v" + view.version());
        return Stream.concat(components, flags.etcdTag().map(tag -> "etcd:" + tag).stream())
                .map(image -> registry + "/" + image)
                .collect(Collectors.joining("\n"));
    }

    @Override
    public Script script(String variant) {
        return Script.of(getClass(), variant)
                .with("packages/pull.sh", "kubeadm/program-flags.sh")
                .with("kubelet/kubelet-says.sh", "kubelet/kubeadm-flags.sh", "operation/upgrade/try-config.sh");
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        return context.runJob(script(inputs.programs().variant()), inputs);
    }
}
