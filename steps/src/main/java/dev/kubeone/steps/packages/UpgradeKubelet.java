package dev.kubeone.steps.packages;

import dev.kubeone.catalog.releases.KubernetesVersion;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.kubernetes.ClusterApi;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostScript;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.NodeVersion;
import dev.kubeone.steps.step.Progress;
import dev.kubeone.steps.step.StepContext;
import java.time.Duration;
import java.util.Optional;

/** Upgrades kubelet and kubectl, and waits until the node reports Ready with the new version. */
@Does("upgrade the kubelet")
public final class UpgradeKubelet implements HostScript<UpgradeKubelet.Inputs> {
    private static final Duration LIMIT = Duration.ofMinutes(5);

    /**
     * @param endsStaticPods whether the new kubelet restarts the control plane's pods
     */
    public record Inputs(KubernetesPrograms programs, String node, boolean endsStaticPods) {}

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        var differences = NodeVersion.kubelet(view, host);
        return differences.isEmpty()
                ? Optional.empty()
                : Need.of(this, host, differences)
                        .inputs(new Inputs(
                                KubernetesPrograms.of(view, host, view.version(), "kubelet kubectl"),
                                host.nodeName(),
                                endsStaticPods(view, host)))
                        .timeoutSeconds(1200)
                        .mayInterrupt()
                        .planned();
    }

    /**
     * Whether the new kubelet treats the same manifests as different pods. A static pod's identity is a hash of the Pod
     * type that the kubelet was built with (applyDefaults in Kubernetes' pkg/kubelet/config), and that type gains
     * fields in every minor release.
     */
    private static boolean endsStaticPods(ClusterView view, HostView host) {
        return host.controlPlane() && changesMinor(view, host);
    }

    /** Whether the running kubelet belongs to another minor release than the manifest's version. */
    static boolean changesMinor(ClusterView view, HostView host) {
        var runs = host.node() == null
                ? host.facts().software().kubelet()
                : host.node().kubeletVersion();
        return !minor(runs).equals(minor(view.version()));
    }

    private static Optional<Integer> minor(String version) {
        return KubernetesVersion.parse(version).map(KubernetesVersion::minor);
    }

    @Override
    public Script script(String variant) {
        return InstallKubernetes.installing(variant)
                .then(Script.of(getClass())
                        .with("etcd/etcd.sh", "etcd/leadership.sh", "kubelet/checkpoints.sh", "kubelet/respawn.sh"));
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        var result = context.runJob(script(inputs.programs().variant()), inputs);
        var node = inputs.node();
        var version = inputs.programs().kubernetesVersion();
        context.progress().await("node " + node + " to be Ready with " + version, LIMIT, () -> {
            try (var api = context.api()) {
                return notReady(api, node, version);
            }
        });
        return new StepResult(result.changed(), "Ready with " + version, result.hostMs());
    }

    private static Optional<String> notReady(ClusterApi api, String name, String version) {
        return api.nodes()
                .watch(name, node -> node.ready() && node.kubeletVersion().equals(version), Progress.WATCH)
                .map(node -> !node.kubeletVersion().equals(version)
                        ? Optional.of("it reports " + node.kubeletVersion())
                        : node.ready() ? Optional.<String>empty() : Optional.of("it is not Ready"))
                .orElse(Optional.of("the node does not exist"));
    }
}
