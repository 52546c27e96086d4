package dev.kubeone.steps.controlplane;

import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.etcd.storage.EtcdVersion;
import dev.kubeone.steps.etcd.storage.MemberScripts;
import dev.kubeone.steps.kubeadm.ComponentArguments;
import dev.kubeone.steps.kubeadm.ComponentFlags;
import dev.kubeone.steps.kubeadm.KubeadmConfig;
import dev.kubeone.steps.kubeadm.PodPatches;
import dev.kubeone.steps.kubeadm.ProgramFlags;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostScript;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.NodeVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Updates the flags of etcd, the controller manager and the scheduler on a running control plane to match the manifest.
 */
@Does("configure control plane components")
public final class ConfigureComponents implements HostScript<ConfigureComponents.Inputs> {
    /**
     * @param components the components to update, separated by spaces
     */
    public record Inputs(
            String components,
            String kubeadmConfig,
            Optional<String> kubernetesVersion,
            ProgramFlags.Inputs flags,
            PodPatches.Inputs patches) {}

    /**
     * Not needed during a pending or unfinished upgrade, which updates the flags anyway, or if {@link ConfigureApiServer} is.
     * Manual changes are reverted first.
     */
    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        var seen = host.facts().components();
        var differing = differences(view, host);
        return differing.isEmpty()
                        || !ConfigureApiServer.differences(view, host).isEmpty()
                ? Optional.empty()
                : Need.of(
                                this,
                                host,
                                differing.values().stream()
                                        .flatMap(List::stream)
                                        .toList())
                        .inputs(new Inputs(
                                String.join(" ", differing.keySet()),
                                new KubeadmConfig(view).upgrade(host),
                                Optional.of(seen.version("kube-apiserver")),
                                ProgramFlags.of(view.manifest()),
                                PodPatches.inputs(view, host)))
                        .timeoutSeconds(1500)
                        .attempts(3)
                        .mayInterrupt()
                        .planned();
    }

    /** Returns the differences by component. */
    static Map<String, List<Difference>> differences(ClusterView view, HostView host) {
        var differing = new TreeMap<String, List<Difference>>();
        if (!host.controlPlane() || !host.member() || NodeVersion.controlPlaneDiffers(view, host)) {
            return differing;
        }
        var seen = host.facts().components();
        seen.flags().forEach((part, flags) -> {
            var differences = part.equals(ComponentFlags.ETCD)
                    ? etcd(view, host, flags, seen.version(part))
                    : controller(view, host, part, flags);
            if (seen.versions().containsKey(part) && !differences.isEmpty() && !changedByHand(host, part)) {
                differing.put(part, differences);
            }
        });
        return differing;
    }

    /**
     * The flag that {@link ProtectEtcd} sets is listed only with other differences, because it is not a reason for this step.
     * Neither are the default corruption checks while a control plane is down, because the restart could cost the quorum.
     */
    private static List<Difference> etcd(ClusterView view, HostView host, Map<String, String> seen, String version) {
        var flags = new TreeMap<>(seen);
        if (!view.controlPlanes().stream().allMatch(HostView::observed)) {
            new ComponentArguments(view.manifest()).corruptionChecks().forEach(flags::putIfAbsent);
        }
        var image = EtcdVersion.selected(view).flatMap(tag -> NodeVersion.program(ComponentFlags.ETCD, version, tag));
        var all = ComponentFlags.differences(ComponentFlags.ETCD, flags, view, host);
        flags.put(ComponentFlags.CLUSTER_STATE, ComponentFlags.EXISTING);
        var needed = image.isPresent()
                || !ComponentFlags.differences(ComponentFlags.ETCD, flags, view, host)
                        .isEmpty();
        return needed ? Stream.concat(image.stream(), all.stream()).toList() : List.of();
    }

    private static List<Difference> controller(
            ClusterView view, HostView host, String part, Map<String, String> flags) {
        var network = view.manifest().clusterNetwork();
        var subnet = Stream.of(host.facts().cluster().podSubnet())
                .filter(is -> part.equals(ComponentFlags.CONTROLLER_MANAGER) && network.growsFrom(is))
                .map(is -> Difference.of("pod subnet", is, network.podSubnets()));
        return Stream.concat(subnet, ComponentFlags.differences(part, flags, view, host).stream())
                .toList();
    }

    private static boolean changedByHand(HostView host, String part) {
        return host.facts().record().drifts().stream()
                .anyMatch(drift -> drift.path().equals("/etc/kubernetes/manifests/" + part + ".yaml"));
    }

    @Override
    public Script script(String variant) {
        return withFunctions(Script.of(getClass()));
    }

    /** Adds {@code components.sh} and what it needs. */
    static Script withFunctions(Script script) {
        return MemberScripts.replacing(script)
                .with(
                        "kubeadm/render.sh",
                        "pki/bundle.sh",
                        "controlplane/health.sh",
                        "kubeadm/program-flags.sh",
                        "kubeadm/patches.sh",
                        "kubelet/respawn.sh",
                        "controlplane/components.sh");
    }
}
