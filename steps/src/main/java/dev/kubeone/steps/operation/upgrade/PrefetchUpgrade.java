package dev.kubeone.steps.operation.upgrade;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.kubeadm.KubeadmConfig;
import dev.kubeone.steps.packages.KubernetesPrograms;
import dev.kubeone.steps.packages.PullImages;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.runtime.ContainerdVersion;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostScript;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.NodeVersion;
import dev.kubeone.steps.step.StepContext;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Downloads the new packages and images on every host before any component stops, so that downloads do not extend
 * downtime. The new binaries then check the configuration that they will get.
 */
@Does("fetch packages and images of the new version")
public final class PrefetchUpgrade implements HostScript<PrefetchUpgrade.Inputs> {
    /** Unpacking images loads the disk that etcd uses. */
    private static final int AT_ONCE = 1;

    /**
     * @param atOnce the number of concurrent image pulls
     * @param featureGates control plane gates as "A=true,B=false"; absent in histories of older versions
     * @param kubeadmConfig present on the host that will upload it, if it has feature gates
     * @param kubeletConfigFrom "manifest" or "cluster", if kubeadm will replace the host's kubelet configuration
     * @param containerdLine the release line to which the host will change, which its repository must have
     */
    public record Inputs(
            KubernetesPrograms programs,
            PullImages.Images images,
            String addonImages,
            int atOnce,
            @Nullable String featureGates,
            Optional<String> kubeadmConfig,
            Optional<String> kubeletConfigFrom,
            Optional<String> containerdLine) {}

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        if (NodeVersion.upgraded(view, host)) {
            return Optional.empty();
        }
        return planned(view, host, "kubelet kubectl");
    }

    /** Fetches only images, for a hop that upgrades only the control plane. */
    public Optional<PlannedStep> forControlPlane(ClusterView view, HostView host) {
        return NodeVersion.controlPlaneDiffers(view, host) ? planned(view, host, "") : Optional.empty();
    }

    private Optional<PlannedStep> planned(ClusterView view, HostView host, String packages) {
        var first = view.controlPlanesLeaderFirst().get(0);
        var uploads = NodeVersion.controlPlaneDiffers(view, first);
        var kubeadmGates = !view.manifest().kubeadm().featureGates().isEmpty();
        var kubeadmConfig = Optional.of(host)
                .filter(any -> uploads && kubeadmGates && host.equals(first))
                .map(new KubeadmConfig(view)::upgrade);
        var rewritten = !packages.isEmpty() && (!host.controlPlane() || NodeVersion.controlPlaneDiffers(view, host));
        return Need.of(this, host, "the host is about to run " + view.version())
                .inputs(new Inputs(
                        KubernetesPrograms.of(view, host, view.version(), packages),
                        PullImages.images(view, host),
                        "",
                        AT_ONCE,
                        host.controlPlane() ? featureGates(view) : "",
                        kubeadmConfig,
                        Optional.of(uploads ? "manifest" : "cluster").filter(any -> rewritten),
                        ContainerdVersion.nextLine(view, host)))
                .timeoutSeconds(1800)
                .planned();
    }

    private static String featureGates(ClusterView view) {
        var components = view.manifest().controlPlaneComponents();
        return Stream.of(components.apiServer(), components.controllerManager(), components.scheduler())
                .flatMap(component -> component.featureGates().entrySet().stream())
                .map(gate -> gate.getKey() + "=" + gate.getValue())
                .sorted()
                .distinct()
                .collect(Collectors.joining(","));
    }

    @Override
    public Script script(String variant) {
        return Script.of(getClass(), variant)
                .with("kubelet/kubelet-says.sh", "kubelet/kubeadm-flags.sh", "operation/upgrade/try-config.sh")
                .then(PullImages.script());
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        return context.runJob(script(inputs.programs().variant()), inputs);
    }
}
