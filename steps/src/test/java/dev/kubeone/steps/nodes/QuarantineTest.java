package dev.kubeone.steps.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.facts.ApiFacts;
import dev.kubeone.model.facts.Symptom;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.manifest.StaticWorkers;
import dev.kubeone.model.pki.Credential;
import dev.kubeone.model.pki.RotationGoal;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.model.plan.Finding;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.Example;
import dev.kubeone.steps.ObservedCluster;
import dev.kubeone.steps.UpgradeExample;
import dev.kubeone.steps.planner.Planner;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The example has one worker, and the default budget is one. */
class QuarantineTest {
    private static final Symptom NO_KUBELET =
            new Symptom("kubelet/w-1", "the API servers cannot reach the kubelet on w-1", "allow TCP 10250");

    @ParameterizedTest
    @EnumSource(
            value = RunKind.class,
            names = {"UPGRADE", "APPLY"})
    void aDeadWorkerDoesNotKeepTheOthersFromBeingUpgraded(RunKind kind) {
        var plan = plan(kind, UpgradeExample.at("1.33.13").silent("w-1"));

        assertThat(plan.blockers()).isEmpty();
        assertThat(plan.kind()).isEqualTo(RunKind.UPGRADE);
        assertThat(plan.quarantined()).containsOnlyKeys("w-1");
        assertThat(plan.quarantined().get("w-1").kind()).isEqualTo(FailureKind.HOST_UNREACHABLE);
        assertThat(plan.warnings())
                .anyMatch(text -> text.startsWith("w-1 is quarantined: "))
                .noneMatch(text -> text.contains("not in the manifest"));
        assertThat(plan.steps()).noneMatch(step -> step.host().equals("w-1")).isNotEmpty();
    }

    @Test
    void quarantinesNotReadyWorker() {
        var plan = plan(RunKind.UPGRADE, UpgradeExample.at("1.33.13").notReady("w-1"));

        assertThat(plan.blockers()).isEmpty();
        assertThat(plan.quarantined().get("w-1").why()).isEqualTo("the node is not Ready");
    }

    @Test
    void aDeadControlPlaneStopsAnUpgrade() {
        var plan = plan(RunKind.UPGRADE, UpgradeExample.at("1.33.13").silent("cp-2"));

        assertThat(plan.blockers()).extracting(Blocker::where).contains("cp-2");
        assertThat(plan.quarantined()).isEmpty();
    }

    @Test
    void controlPlanesThatCannotBeObservedAreNotReportedAsAMissingCluster() {
        var cluster = new ObservedCluster();
        var silent = UpgradeExample.at("1.34.4").silent("cp-1").silent("cp-2").silent("cp-3");
        silent.wanted().facts().hosts().forEach(cluster::put);
        cluster.api = ApiFacts.NONE;

        assertThat(ObservedCluster.blockers(cluster.plan(RunKind.RECONCILE)))
                .singleElement()
                .asString()
                .startsWith("ClusterExists: it is unknown whether a cluster is installed; the host is unreachable");
    }

    @Test
    void moreThanTheBudgetStopAnUpgradeAndAreNamed() {
        var example = UpgradeExample.at("1.33.13").silent("w-1").failureBudget("0");
        var plan = plan(RunKind.UPGRADE, example);

        assertThat(plan.blockers()).extracting(Blocker::where).contains("w-1");
        assertThat(plan.quarantined()).isEmpty();
    }

    @Test
    void whereNothingIsUpgradedADeadWorkerIsAFinding() {
        var plan = plan(RunKind.APPLY, UpgradeExample.at("1.34.4").silent("w-1"));

        assertThat(plan.quarantined()).isEmpty();
        assertThat(plan.findings()).extracting(Finding::host).contains("w-1");
    }

    private static Plan plan(RunKind kind, UpgradeExample example) {
        return Planner.plan(kind, example.wanted());
    }

    @Test
    void aDeadWorkerDoesNotKeepAnotherHostFromJoining() {
        var cluster = withDeadWorker();
        var added = cluster.manifest.staticWorkers().hosts().get(0).at("w-2", "192.0.2.22", "");
        cluster.manifest = cluster.manifest.withHosts(
                cluster.manifest.controlPlane(),
                new StaticWorkers(
                        List.of(cluster.manifest.staticWorkers().hosts().get(0), added)));
        cluster.put(Example.bare(added, Example.DEBIAN));
        cluster.api = cluster.api.toBuilder().symptoms(List.of(NO_KUBELET)).build();

        assertThat(cluster.plan(RunKind.APPLY).findings()).isEmpty();

        for (var kind : List.of(RunKind.APPLY, RunKind.INSTALL)) {
            assertThat(ObservedCluster.ids(cluster.plan(kind), "JoinWorker")).containsExactly("w-2/JoinWorker");
            assertThat(cluster.plan(kind).quarantined()).containsOnlyKeys("w-1");
        }
    }

    @Test
    void aDeadWorkerBlocksOnlyTheRotationsThatChangeIt() {
        var cluster = withDeadWorker();

        var renewal = cluster.plan(RunKind.RENEW, new RunKind.RenewOptions(1));
        var ca = cluster.plan(
                RunKind.ROTATE, new RunKind.RotateOptions(Credential.CA, RotationGoal.NEXT, false, false, 1));

        assertThat(ObservedCluster.ids(renewal, "RenewCertificates")).hasSize(3);
        assertThat(renewal.quarantined()).containsOnlyKeys("w-1");
        assertThat(ca.blockers()).extracting(Blocker::guard).contains("HostReachable");
    }

    @Test
    void anApiWhoseServerRanOnADeadWorkerIsListedUnderIt() {
        var cluster = withDeadWorker();
        cluster.api = cluster.api.toBuilder()
                .symptoms(List.of(
                        new Symptom("workload/metrics-server", "metrics-server-x on w-1 is not ready", ""),
                        new Symptom("api/metrics", "endpointslices for service/metrics-server have no addresses", ""),
                        new Symptom("api/other", "endpointslices for service/other have no addresses", "")))
                .build();

        var findings = cluster.plan(RunKind.APPLY).findings();

        assertThat(findings).extracting(Finding::id).containsExactly("w-1/silent", "cluster/api/other");
        assertThat(findings.get(0).what()).endsWith("not ready as a result: metrics-server, metrics");
    }

    @Test
    void theEffectsOfADeadWorkerAreListedUnderIt() {
        var cluster = withDeadWorker();
        cluster.api = cluster.api.toBuilder()
                .symptoms(List.of(
                        NO_KUBELET,
                        new Symptom(
                                "workload/kube-proxy",
                                "kube-system: 3 of 4 replicas are available: kube-proxy-x on w-1 is not ready",
                                ""),
                        new Symptom(
                                "workload/coredns",
                                "kube-system: 1 of 2 replicas are available: coredns-x on w-10 is not ready",
                                "")))
                .build();

        var findings = cluster.plan(RunKind.APPLY).findings();

        assertThat(findings).extracting(Finding::id).containsExactly("w-1/silent", "cluster/workload/coredns");
        assertThat(findings.get(0).what()).endsWith("not ready as a result: its pods, kube-proxy");
        assertThat(findings.get(0).differences()).hasSize(3);
    }

    private static ObservedCluster withDeadWorker() {
        var cluster = new ObservedCluster();
        cluster.put(UpgradeExample.at("1.34.4")
                .silent("w-1")
                .wanted()
                .facts()
                .host("w-1")
                .orElseThrow());
        return cluster;
    }
}
