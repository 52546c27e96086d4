package dev.kubeone.steps.adoption;

import static dev.kubeone.steps.adoption.AdoptionCheck.ADOPTION;

import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.kubeadm.ComponentFlags;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.settings.Setting;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Warns about what changes after an adoption, apart from the losses that {@code LostSettings} blocks. */
final class InheritedSettings implements Guard {
    @Override
    public List<String> warnings(ClusterView view) {
        return Stream.concat(cipherSuites(view), Ownership.isForeign(view) ? beforeAdoption(view) : Stream.of())
                .toList();
    }

    private static Stream<String> cipherSuites(ClusterView view) {
        var components = view.servingHosts().stream()
                .flatMap(
                        host -> ADOPTION.kept(view, host).lost(ADOPTION.of(host).inherited()).stream()
                                .filter(ADOPTION.kept(view, host)::isKubeOnesDefault))
                .filter(setting -> setting.name().matches("(tls-)?cipher-suites|tlsCipherSuites"))
                .map(Setting::component)
                .distinct()
                .collect(Collectors.joining(", "));
        return components.isEmpty()
                ? Stream.of()
                : Stream.of("KubeOne's default cipher suites are replaced by those of " + components
                        + "; to choose others, set tlsCipherSuites");
    }

    private static Stream<String> beforeAdoption(ClusterView view) {
        var warnings = Stream.<String>builder();
        var next = KubernetesReleases.bundled().isUpgradeOnly(view.version())
                ? "upgrade the cluster"
                : "run kubeone-client apply";
        var sameRun = view.options(RunKind.ApplyOptions.class).adoptKubeOne() && Ownership.isKubeOnes(view);
        view.controlPlanes().stream()
                .filter(host -> !sameRun
                        && ComponentFlags.etcdCouldFoundCluster(host.facts().components()))
                .forEach(host -> warnings.add(host.name()
                        + ": etcd would found an empty cluster if its data were missing, until a run restarts it; "
                        + next + " soon after the adoption"));
        if (view.firstControlPlane()
                .filter(host -> host.facts().cluster().podSubnet().isEmpty())
                .isPresent()) {
            warnings.add("the cluster has no pod subnet in its kubeadm configuration and will get "
                    + view.manifest().clusterNetwork().podSubnet()
                    + "; set clusterNetwork.podSubnet to the range of its pod network");
        }
        if (!Ownership.isKubeOnes(view)) {
            view.unlisted()
                    .nodes()
                    .forEach(node -> warnings.add("the node " + node.name()
                            + " is not in the manifest; after the next apply, logs and exec fail for its pods unless its"
                            + " kubelet has a serving certificate from the cluster CA"));
        }
        return warnings.build();
    }
}
