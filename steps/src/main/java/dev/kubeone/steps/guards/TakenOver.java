package dev.kubeone.steps.guards;

import dev.kubeone.model.facts.Foreign;
import dev.kubeone.model.manifest.HostPolicy;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.planning.ClusterView;
import dev.kubeone.steps.planning.HostView;
import dev.kubeone.steps.render.ContainerdConfig;
import dev.kubeone.steps.render.HostFiles;
import dev.kubeone.steps.render.MovedAside;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Says of each host that is to become a node what is on it already and what becomes of it. Nothing of this stops a run:
 * docs/existing-hosts.md has the rules.
 */
public final class TakenOver implements Guard {

    private static final Set<String> PACKAGES = Set.of("containerd.io", "kubelet", "kubeadm", "kubectl");

    @Override
    public String name() {
        return "TakenOver";
    }

    @Override
    public List<Blocker> blockers(ClusterView view) {
        return List.of();
    }

    @Override
    public List<String> warnings(ClusterView view) {
        return view.hosts().stream()
                .filter(host -> host.facts().reachable() && !host.member())
                .flatMap(host -> Stream.concat(
                                host.facts().foreign().stream().flatMap(found -> told(found, host, view.manifest())),
                                holds(host))
                        .distinct()
                        .map(sentence -> host.name() + ": " + sentence))
                .toList();
    }

    private static Stream<String> told(Foreign found, HostView host, KubeOneCluster manifest) {
        var policy = manifest.hostPolicy();
        return switch (found.kind()) {
            case HIDING -> hiding(found, host, manifest);
            case RUNTIME -> found.what().startsWith("/") ? hiding(found, host, manifest) : removed(found, policy);
            case FIREWALL -> Stream.of(found.what() + " is active: " + firewall(policy));
            case SELINUX -> Stream.of("SELinux is enforcing: " + selinux(policy));
            case SWAP -> Stream.of("swap on " + found.what() + " is switched off until a reset" + makers(found));
            case PROXY ->
                Stream.of("all services of the host use the proxy " + found.what()
                        + ": what belongs to the cluster is reached without it");
            case KUBELET_FLAG -> Stream.of(found.detail() + " gives the kubelet " + found.what() + ": it stays");
            case CNI -> Stream.of(found.what() + " configures a pod network already: it is moved aside until a reset");
            case CONTAINERD_FILE ->
                Stream.of(found.what()
                        + " is somebody's own: it is replaced until a reset; what nodes need of it belongs into "
                        + ContainerdConfig.FOLDER + " or containerRuntime.containerd");
            case REGISTRY_FILE ->
                Stream.of(found.what()
                        + (host.facts().files().containsKey(found.what())
                                ? " is somebody's own: the manifest's settings of that registry replace it until a reset"
                                : " is somebody's own: it stays and takes effect"));
            case SHARES_CONTAINERD ->
                host.facts().foreign(Foreign.Kind.RUNTIME).isEmpty()
                        ? Stream.of(found.what()
                                + " stays, and shares containerd with the node: containerd is configured and restarted")
                        : Stream.of();
            case INTERFACES ->
                Stream.of("interfaces of an earlier pod network are removed before it joins: " + found.what());
            case EARLIER_KUBELET ->
                Stream.of(found.what() + " is of an earlier node: it is removed before the host joins");
            case OTHER_STATIC_POD ->
                Stream.of(found.what()
                        + " is a static pod of somebody's own: the kubelet will run it, and it stays after a reset");
            case DROP_IN ->
                Stream.of(found.what() + " sets " + found.detail()
                        + ": it stays and takes effect; remove it if it is of an earlier installation");
            case NO_FORWARDING ->
                Stream.of(found.what()
                        + ": it stays, and pods reach nothing unless a rule before it accepts packets from and to "
                        + manifest.clusterNetwork().podSubnet());
            case SETTING -> setting(found, host);
            // Guards of their own tell of the others.
            default -> Stream.of();
        };
    }

    /** On a host that a run has prepared already they are ours. */
    private static Stream<String> holds(HostView host) {
        var held = host.facts().software().held().stream()
                .filter(PACKAGES::contains)
                .toList();
        return held.isEmpty() || !host.facts().cluster().owner().isEmpty()
                ? Stream.of()
                : Stream.of("held packages are brought to the versions of the manifest, and held there: "
                        + String.join(", ", held));
    }

    private static Stream<String> hiding(Foreign found, HostView host, KubeOneCluster manifest) {
        return MovedAside.hiding(manifest, host).contains(found.what())
                ? Stream.of(found.what() + " comes before the package's own: it is moved aside until a reset")
                : Stream.of();
    }

    /** Else {@link OtherContainerRuntimes} refuses the plan. */
    private static Stream<String> removed(Foreign runtime, HostPolicy policy) {
        return policy.containerRuntimes() == HostPolicy.ContainerRuntimes.replace
                ? Stream.of(runtime.what() + " is removed: containerd's package conflicts with it")
                : Stream.of();
    }

    private static String firewall(HostPolicy policy) {
        return switch (policy.firewall()) {
            case open -> "it will let the cluster's hosts and pods in until a reset, and stays as it is otherwise";
            case keep -> "it stays as it is; let the cluster's hosts and pods in yourself";
            case disable -> "it is switched off until a reset";
        };
    }

    private static String selinux(HostPolicy policy) {
        return policy.selinux() == HostPolicy.Selinux.keep ? "it stays so" : "it is permissive until a reset";
    }

    private static String makers(Foreign swap) {
        return swap.detail().isEmpty() ? "" : ", and " + swap.detail() + " with it";
    }

    /** Of files that ask for something else than a node needs. */
    private static Stream<String> setting(Foreign found, HostView host) {
        var pair = found.detail().split("=", 2);
        var wanted = HostFiles.settings(host).get(pair[0]);
        return wanted == null || wanted.equals(pair[1]) || HostFiles.isLimit(pair[0])
                ? Stream.of()
                : Stream.of(found.what() + " sets " + pair[0] + " to " + pair[1] + ": a node needs " + wanted
                        + ", which " + HostFiles.SYSCTL + " sets behind it");
    }
}
