package dev.kubeone.steps;

import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.model.facts.ComponentFacts;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.facts.HostFacts.ClusterState;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.DesiredCluster;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** The example cluster as its hosts report it while the API is down. */
public final class InstalledCluster {

    public static final String CA = "digest-of-the-ca";
    private static final List<String> PODS =
            List.of("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler");

    private InstalledCluster() {}

    public static ClusterView view(Record options, List<String> unreachable, UnaryOperator<HostFacts> variation) {
        var manifest = Example.manifest();
        var facts = Example.facts(
                manifest,
                host -> unreachable.contains(host.host())
                        ? HostFacts.unreachable(
                                host.host(),
                                new Failure(FailureKind.HOST_UNREACHABLE, "connect", host.host(), "no route", ""))
                        : variation.apply(installed(host)));
        return ClusterView.of(
                DesiredCluster.of(manifest, Example.COMPONENTS).with(RunOptions.of(options)),
                facts,
                OsCatalog.shipped());
    }

    private static HostFacts installed(HostFacts host) {
        var controlPlane = host.host().startsWith("cp-");
        var pods = controlPlane ? PODS : List.<String>of();
        return host.toBuilder()
                .cluster(ClusterState.NONE.toBuilder()
                        .adminConf(controlPlane)
                        .kubeletConf(true)
                        .staticPods(pods)
                        .etcdData(controlPlane)
                        .caHash(CA)
                        .owner("demo")
                        .complete(true)
                        .build())
                .components(ComponentFacts.NONE.toBuilder()
                        .versions(pods.stream().collect(Collectors.toMap(pod -> pod, pod -> "1.34.4")))
                        .build())
                .build();
    }
}
