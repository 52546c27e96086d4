package dev.kubeone.steps.operation.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.model.facts.ApiFacts;
import dev.kubeone.model.facts.ApiFacts.NodeFacts;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.facts.SafetyFacts;
import dev.kubeone.model.facts.SafetyFacts.ApiUse;
import dev.kubeone.model.facts.SafetyFacts.BudgetFacts;
import dev.kubeone.model.facts.SafetyFacts.EtcdFacts;
import dev.kubeone.model.facts.SafetyFacts.Probe;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.Example;
import dev.kubeone.steps.Golden;
import dev.kubeone.steps.PackedAddons;
import dev.kubeone.steps.controlplane.ControlPlanePodsAllowed;
import dev.kubeone.steps.drain.BudgetsCanBeMet;
import dev.kubeone.steps.drain.DrainGuards;
import dev.kubeone.steps.etcd.EtcdHealthy;
import dev.kubeone.steps.etcd.ZombieMembers;
import dev.kubeone.steps.kubeadm.KubeadmSettings;
import dev.kubeone.steps.kubelet.KubeletGuards;
import dev.kubeone.steps.kubernetes.Cordon;
import dev.kubeone.steps.operation.upgrade.UpgradeOperation.NoForeignLock;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.DesiredCluster;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.versions.RemovedApisInUse;
import dev.kubeone.steps.workloads.WorkloadGuards;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SafetyGuardsTest {
    private static final List<Guard> GUARDS = List.of(
            new DrainGuards.ForeignCordons(true),
            new EtcdHealthy(),
            new BudgetsCanBeMet(),
            new RemovedApisInUse(),
            new NoForeignLock(),
            new WorkloadGuards.UnhealthyWorkloads(),
            new DrainGuards.WebhooksAnswer(),
            new ControlPlanePodsAllowed(),
            new KubeletGuards.KubeadmEditedByHand(),
            new ZombieMembers(),
            new DrainGuards.PodsMayLeave(UpgradeOperation::drains));

    private static final String EDITED_BY_HAND = """
            apiVersion: kubeadm.k8s.io/v1beta4
            kind: ClusterConfiguration
            apiServer:
              certSANs: [localhost, Admin.example.com]
              extraArgs: [{name: profiling, value: "false"}, {name: oidc-client-secret, value: hunter2}]
            scheduler:
              extraArgs: {v: "4"}
              extraVolumes: [{name: profiles, hostPath: /etc/profiles}]
            """;

    private static final String KUBELET_EDITED_BY_HAND = """
            cgroupDriver: systemd
            clusterDNS: [10.96.0.10, 169.254.25.10]
            clusterDomain: cluster.local
            containerLogMaxSize: 1Gi
            cpuManagerPolicy: static
            evictionHard: {memory.available: 1Gi}
            staticPodURLHeader: {Authorization: [hunter2]}
            healthzPort: 10248
            logging: {verbosity: 0, options: {text: {infoBufferSize: "0"}}}
            maxPods: 200
            serializeImagePulls: false
            syncFrequency: 0s
            """;

    @Test
    void aHealthyClusterPasses() {
        var view = wanted(
                List.of(node("cp-1", true), node("cp-2", true), node("cp-3", true), node("w-1", true)),
                new SafetyFacts(
                        List.of(new BudgetFacts("shop/web", "maxUnavailable 1", 1, 3, 2, 3, "")),
                        List.of(),
                        List.of(),
                        List.of(etcd("cp-1"), etcd("cp-2"), etcd("cp-3")),
                        List.of(),
                        List.of(),
                        List.of("apiServer.certSANs: localhost", "apiServer.extraArgs: profiling"),
                        "",
                        Map.of(),
                        SafetyFacts.Contents.NONE),
                Map.of());

        assertThat(texts(view)).isEmpty();
    }

    @Test
    void everythingThatIsWrongIsSaidAtOnce() {
        var view = wanted(
                List.of(
                        node("cp-1", true),
                        node("cp-2", false),
                        labelled(node("cp-3", true), Map.of("kubeone.io/upgrade-in-progress", "")),
                        closed(node("w-1", true), Map.of()),
                        closed(node("w-2", true), Map.of(Cordon.CORDONED, "run")),
                        node("machine-1", false)),
                new SafetyFacts(
                        List.of(
                                new BudgetFacts("shop/db", "minAvailable 2", 0, 2, 2, 2, ""),
                                new BudgetFacts("shop/web", "minAvailable 2", 0, 2, 2, 3, "")),
                        List.of("Deployment shop/web", "StatefulSet shop/db"),
                        List.of(
                                new ApiUse("flowcontrol.apiserver.k8s.io/v1beta3", "flowschemas", "1.32", "cp-1"),
                                new ApiUse("flowcontrol.apiserver.k8s.io/v1beta3", "flowschemas", "1.32", "cp-2"),
                                new ApiUse("resource.k8s.io/v1beta1", "resourceclaims", "1.40", "cp-1")),
                        List.of(
                                new EtcdFacts("cp-1", "", 2, 1_700_000_000L, List.of("NOSPACE"), List.of(), Map.of()),
                                new EtcdFacts("cp-2", "RAFT NO LEADER", 0, 0, List.of(), List.of(), Map.of()),
                                new EtcdFacts(
                                        "cp-3",
                                        "",
                                        3,
                                        4_000_000,
                                        List.of(),
                                        List.of("cp-0 (https://192.0.2.10:2380) was removed"),
                                        Map.of())),
                        List.of("webhook pods.example.com of ValidatingWebhookConfiguration gone (service gone/hook)"),
                        List.of(
                                "webhook own.example.com of ValidatingWebhookConfiguration own (service own/hook) on node w-1"),
                        KubeadmSettings.of(EDITED_BY_HAND, KUBELET_EDITED_BY_HAND),
                        "pods \"kubeone-dry-run\" is forbidden: violates PodSecurity \"restricted:latest\": hostNetwork",
                        Map.of(
                                "w-1",
                                List.of(
                                        "no controller would recreate shop/debug, and drain.unmanaged is set to refuse")),
                        SafetyFacts.Contents.NONE),
                Map.of("old.yaml", """
                        apiVersion: v1
                        kind: Namespace
                        metadata: {name: a}
                        ---
                        apiVersion: policy/v1beta1
                        kind: PodDisruptionBudget
                        metadata: {name: a}
                        ---
                        # no successor
                        apiVersion: "policy/v1beta1"
                        kind: PodSecurityPolicy
                        metadata: {name: a}
                        """));

        Golden.check("safety-blockers.txt", texts(view).collect(Collectors.joining("\n", "", "\n")));
    }

    @Test
    void probesWithoutAResultBlockAnUpgradeAndAdviseNothingDestructive() {
        var timedOut =
                new EtcdFacts("cp-1", "", 0, 0, List.of(), List.of(), Map.of(Probe.MEMBER, "timed out after 50 s"));
        var partly = new EtcdFacts(
                "cp-2", "", 3, 1, List.of(), List.of(), Map.of(Probe.DATABASE, "torn", Probe.API_METRICS, "timeout"));
        var safety = new SafetyFacts(
                List.of(),
                List.of(),
                List.of(),
                List.of(timedOut, partly, etcd("cp-3")),
                List.of(),
                List.of(),
                List.of(),
                "",
                Map.of(),
                SafetyFacts.Contents.NONE);

        assertThat(texts(wanted(List.of(), safety, Map.of())))
                .satisfiesExactly(
                        text -> assertThat(text).startsWith("cp-1: could not check etcd: timed out after 50 s"),
                        text -> assertThat(text)
                                .startsWith("cp-2: could not check the members in etcd's database: torn"),
                        text -> assertThat(text).startsWith("warning: could not check for clients of removed APIs"))
                .noneMatch(text -> text.matches(".*(unhealthy|reset|member remove).*"));
    }

    private static Stream<String> texts(ClusterView view) {
        return Stream.concat(
                GUARDS.stream().flatMap(guard -> guard.blockers(view).stream().map(Blocker::sentence)),
                GUARDS.stream().flatMap(guard -> guard.warnings(view).stream().map(text -> "warning: " + text)));
    }

    private static ClusterView wanted(List<NodeFacts> nodes, SafetyFacts safety, Map<String, String> addons) {
        var hosts = Example.facts(Example.manifest(), UnaryOperator.identity()).hosts();
        var api = ApiFacts.NONE.toBuilder()
                .reachable(true)
                .version("1.33.13")
                .nodes(nodes)
                .safety(safety)
                .build();
        return ClusterView.of(
                new DesiredCluster(Example.manifest(), Example.COMPONENTS, PackedAddons.of(addons), RunOptions.NONE),
                new ClusterFacts(hosts, api, FormerHosts.NONE),
                OsCatalog.shipped());
    }

    private static EtcdFacts etcd(String host) {
        return new EtcdFacts(host, "", 3, 4_000_000, List.of(), List.of(), Map.of());
    }

    private static NodeFacts node(String name, boolean ready) {
        return new NodeFacts(
                name, ready, name.startsWith("cp"), true, "1.33.13", List.of(), Map.of(), Map.of(), List.of(), "");
    }

    private static NodeFacts labelled(NodeFacts n, Map<String, String> labels) {
        return n.toBuilder().labels(labels).build();
    }

    private static NodeFacts closed(NodeFacts n, Map<String, String> annotations) {
        return n.toBuilder().schedulable(false).annotations(annotations).build();
    }
}
