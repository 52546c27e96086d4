package dev.kubeone.steps.adoption;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.model.facts.CheckFact;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.manifest.Cni;
import dev.kubeone.model.manifest.Features;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.Versions;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.pki.Credential;
import dev.kubeone.model.pki.RotationGoal;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.model.plan.Finding;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.Example;
import dev.kubeone.steps.UpgradeExample;
import dev.kubeone.steps.kubeadm.ComponentArguments;
import dev.kubeone.steps.kubeadm.ComponentFlags;
import dev.kubeone.steps.observe.HostFactsParser;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.DesiredCluster;
import dev.kubeone.steps.planner.Planner;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Plans for the example cluster as KubeOne left it. */
class AdoptionPlanTest {
    private static final String KEY = "/etc/kubernetes/encryption-providers/encryption-providers.yaml";
    private static final RunOptions FIX_ALL = RunOptions.NONE.withFix(EnumSet.allOf(DriftKind.class));
    private static final RunOptions AS_KUBEONE = RunOptions.of(new RunKind.ApplyOptions(FIX_ALL.fix(), false, true));

    private UpgradeExample cluster = UpgradeExample.at("1.34.4");
    private final Map<String, UnaryOperator<HostFacts>> changes = new HashMap<>();
    private List<String> collected = List.of("kubeOne");
    private KubeOneCluster manifest = Example.manifest();

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"ADOPT", "RENEW"})
    void everyOtherOperationIsBlockedAndNamesTheFlag(RunKind kind) {
        var plan = plan(
                kind,
                kind == RunKind.ROTATE
                        ? RunOptions.of(new RunKind.RotateOptions(Credential.CA, RotationGoal.NEXT, false, false, 1))
                        : FIX_ALL);

        assertThat(plan.steps()).isEmpty();
        assertThat(plan.blockers()).singleElement().satisfies(blocker -> {
            assertThat(blocker.guard()).isEqualTo("NotInAnotherCluster");
            assertThat(blocker.sentence()).contains("apply --adopt").doesNotContain("reset");
        });
    }

    @Test
    void expiredCertificatesAreSavedAndRenewedBeforeTheAdoption() {
        collected = List.of("selfSignedKubelet");
        cluster.certificatesHold(-1).withoutApi();
        assertThat(blockers()).contains("certificates renew");
        assertThat(plan(RunKind.APPLY, FIX_ALL).blockers().get(0).next()).contains("certificates renew");

        var renewal = plan(RunKind.RENEW, RunOptions.NONE);

        assertThat(renewal.blockers()).isEmpty();
        assertThat(renewal.steps().map(PlannedStep::name).distinct())
                .containsExactly(
                        "SaveControlPlane",
                        "RenewExpiredCertificates",
                        "CheckControlPlane",
                        "AwaitSystemWorkloads",
                        "RecordCompletion");
        assertThat(step(renewal, "cp-3/SaveControlPlane").inputs()).containsEntry("DATABASE", "true");
    }

    @Test
    void aRenewalTakesASnapshotIfTheApiIsAvailable() {
        assertThat(plan(RunKind.RENEW, RunOptions.NONE)
                        .steps()
                        .map(PlannedStep::name)
                        .distinct())
                .startsWith("SaveControlPlane", "TakeBackup");
    }

    @Test
    void driftIsReportedWithoutSteps() {
        var plan = plan(RunKind.RECONCILE, RunOptions.NONE);

        assertThat(plan.blockers()).isEmpty();
        assertThat(plan.steps()).isEmpty();
        assertThat(plan.findings()).extracting(Finding::id).contains("cluster/adoption", "w-1/ConfigureKubelet");
    }

    @Test
    void theSnapshotIsFirstAndNoHostIsMarkedBeforeAllHaveRecordedTheirConfiguration() {
        var plan = adoption();

        assertThat(plan.stages())
                .map(stage -> stage.lanes().stream()
                        .flatMap(lane -> lane.steps().stream())
                        .collect(Collectors.groupingBy(PlannedStep::name, Collectors.counting())))
                .containsExactly(
                        Map.of("TakeBackup", 1L), Map.of("InheritSettings", 4L), Map.of("RecordOwnership", 4L));
        assertThat(plan.steps()).noneMatch(PlannedStep::mayInterrupt);
    }

    @Test
    void anInterruptedAdoptionMarksOnlyTheRemainingHosts() {
        List.of("cp-1", "cp-2", "cp-3").forEach(host -> changes.put(host, facts -> owned(facts, "demo")));

        assertThat(adoption().steps())
                .map(PlannedStep::id)
                .containsExactly("w-1/InheritSettings", "w-1/RecordOwnership");
    }

    @Test
    void theLauncherAdoptsKubeOnesClusterWithinItsPlanButNoOtherCluster() {
        assertThat(plan(RunKind.APPLY, AS_KUBEONE)
                        .steps()
                        .map(PlannedStep::name)
                        .distinct())
                .startsWith("TakeBackup", "InheritSettings", "RecordOwnership")
                .contains("ConfigureKubelet");

        collected = List.of();
        assertThat(plan(RunKind.APPLY, AS_KUBEONE).blockers())
                .singleElement()
                .matches(blocker -> blocker.next().contains("--adopt"));
    }

    @Test
    void kubeOnesRepositoryIsReplacedAndThePlanSaysSo() {
        var list = "/etc/apt/sources.list.d/kubernetes.list";
        collected = List.of("kubeOne", "sources\t" + list);

        assertThat(step(adoption(), "w-1/InheritSettings").reason()).contains(list);
        assertThat(step(adoption(), "w-1/InheritSettings").inputs())
                .containsEntry("INHERITED", "source " + list + "\n");
    }

    @Test
    void hostsOfDifferentClustersAreRefused() {
        changes.put(
                "w-1",
                facts -> facts.toBuilder()
                        .cluster(facts.cluster().toBuilder().caHash("other").build())
                        .build());

        assertThat(plan(RunKind.RENEW, RunOptions.NONE).blockers())
                .map(Blocker::guard)
                .containsExactly("SameCa");
        assertThat(adoption().blockers())
                .singleElement()
                .satisfies(blocker -> assertThat(blocker.sentence())
                        .contains("w-1", "belong to different clusters")
                        .doesNotContain("reset"));
    }

    @Test
    void aHostOfAnotherManifestIsRefused() {
        changes.put("w-1", facts -> owned(facts, "other"));

        assertThat(blockers()).contains("belongs to cluster other");
    }

    @Test
    void theManifestMustListEveryControlPlaneAndNoOlderVersion() {
        cluster.foreignControlPlane("cp-9").kubelet("w-1", "1.34.9");

        assertThat(blockers()).contains("cp-9 is not in the manifest", "already at 1.34.9");
    }

    @Test
    void everyControlPlaneAndTheApiMustRespond() {
        cluster.silent("cp-2").withoutApi();

        assertThat(adoption().blockers()).extracting(Blocker::guard).contains("HostReachable", "Adoptable");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "otherRuntime,unix:///run/crio/crio.sock | only containerd is supported",
                "cgroupfs | systemd cgroup driver",
                "domain,corp.local | set clusterNetwork.serviceDomainName to corp.local",
                "apiServer,192.0.2.99,6443,registry.k8s.io | privateAddress to 192.0.2.99",
                "apiServer,192.0.2.99,8443,registry.k8s.io | port 8443",
                "apiServer,192.0.2.99,6443,mirror.example | overwriteRegistry to mirror.example"
            })
    void refusesWhatLaterRunsWouldBreak(String fact, String expected) {
        collected = List.of("kubeOne", fact.replace(',', '\t'));

        assertThat(blockers()).contains(expected);
    }

    @Test
    void aPodNetworkThatKubeOneDidNotDeployStaysExternal() {
        var network = manifest.clusterNetwork().toBuilder()
                .cni(new Cni(null, null, null, null, new Cni.Flannel("vxlan", null)));
        manifest = manifest.toBuilder().clusterNetwork(network.build()).build();
        assertThat(blockers()).isEmpty();

        collected = List.of();
        assertThat(blockers()).contains("set clusterNetwork.cni to external: {}");
    }

    @Test
    void theRunningEncryptionConfigurationIsKeptOrTheAdoptionIsRefused() {
        cluster.apiServer(Map.of("encryption-provider-config", KEY), "");
        assertThat(step(adoption(), "cp-2/InheritSettings").inputs()).containsEntry("RUNNING_ENCRYPTION", KEY);

        encrypts(false, "");
        assertThat(blockers()).contains("set features.encryptionProviders.enable: true");

        encrypts(true, "file:/own.yaml");
        assertThat(blockers()).contains("remove features.encryptionProviders.customEncryptionConfiguration");

        encrypts(true, "");
        assertThat(step(adoption(), "cp-2/InheritSettings").inputs()).containsEntry("RUNNING_ENCRYPTION", KEY);
    }

    @Test
    void aClusterWithAnExternalCaIsRefused() {
        changes.put(
                "cp-2",
                facts -> facts.toBuilder()
                        .checks(Stream.concat(
                                        facts.checks().stream(),
                                        Stream.of(CheckFact.of("pki.absentCaKeys", "/etc/kubernetes/pki/ca.key")))
                                .toList())
                        .build());

        assertThat(blockers()).contains("ca.key is missing", "external CA");
    }

    @Test
    void listsTheFlagsThatTheManifestLacks() {
        collected = List.of(
                "kubeOne",
                "inherited\tkube-apiserver\tflag\tprofiling\tfalse",
                "inherited\tkube-apiserver\tflag\tenable-admission-plugins\tLimitRanger,ResourceQuota",
                "inherited\tkube-apiserver\tflag\trequest-timeout\t5m",
                "inherited\tkube-scheduler\tflag\tbind-address\t0.0.0.0",
                "inherited\tkubelet\tflag\timage-gc-low-threshold\t50");

        assertThat(adoption().warnings())
                .filteredOn(warning -> warning.startsWith("an apply is blocked") && warning.contains("cp-1"))
                .map(warning -> warning.replaceAll(".*lacks: |; to keep.*", ""))
                .containsExactly("--request-timeout=5m", "--bind-address=0.0.0.0", "--image-gc-low-threshold=50");
    }

    @Test
    void aKubeletWithASelfSignedCertificateGetsOneFromTheCluster() {
        collected = List.of("kubeOne", "selfSignedKubelet");
        var plan = plan(RunKind.APPLY, AS_KUBEONE);

        assertThat(step(plan, "w-1/ConfigureKubelet").inputs()).containsEntry("REQUEST_CERTIFICATE", "true");
        assertThat(plan.steps().map(PlannedStep::id))
                .containsSubsequence("w-1/ConfigureKubelet", "w-1/ApproveServingCertificate");
    }

    @Test
    void aMemberThatCouldFoundAClusterIsNamedAndTheNextApplyProtectsIt() {
        var checks = new ComponentArguments(manifest).corruptionChecks();
        changes.put("cp-1", facts -> withEtcdFlags(facts, checks));
        changes.put("cp-2", facts -> withEtcdFlags(facts, ComponentFlags.wanted(manifest, ComponentFlags.ETCD)));

        assertThat(adoption().warnings())
                .filteredOn(warning -> warning.contains("empty cluster"))
                .singleElement()
                .matches(warning -> warning.startsWith("cp-1: ") && warning.contains("kubeone-client apply"));
        assertThat(plan(RunKind.APPLY, AS_KUBEONE).steps().map(PlannedStep::id))
                .filteredOn(id -> id.endsWith("/ProtectEtcd"))
                .containsExactly("cp-1/ProtectEtcd", "cp-1/CheckControlPlane/ProtectEtcd");
    }

    @Test
    void anOldReleaseIsNotAdvisedToRunTheApplyThatItRefuses() {
        cluster = UpgradeExample.at("1.30.3");
        manifest = manifest.toBuilder().versions(new Versions("1.30.3")).build();
        changes.put("cp-1", host -> withEtcdFlags(host, Map.of()));

        assertThat(adoption().warnings())
                .anyMatch(warning -> warning.endsWith("upgrade the cluster soon after the adoption"))
                .noneMatch(warning -> warning.contains("kubeone-client apply"));
    }

    private static HostFacts withEtcdFlags(HostFacts host, Map<String, String> flags) {
        return host.toBuilder()
                .components(host.components().toBuilder()
                        .flags(Map.of("etcd", flags))
                        .build())
                .build();
    }

    private void encrypts(boolean enable, String custom) {
        manifest = manifest.toBuilder()
                .features(manifest.features().toBuilder()
                        .encryptionProviders(Features.EncryptionProviders.of(enable, custom))
                        .build())
                .build();
    }

    private static PlannedStep step(Plan plan, String id) {
        assertThat(plan.blockers()).isEmpty();
        return plan.steps().filter(step -> step.id().equals(id)).findFirst().orElseThrow();
    }

    private String blockers() {
        return adoption().blockers().stream().map(Blocker::sentence).collect(Collectors.joining("\n"));
    }

    private Plan adoption() {
        return plan(RunKind.ADOPT, RunOptions.NONE);
    }

    private Plan plan(RunKind kind, RunOptions options) {
        var facts = cluster.wanted().facts();
        var hosts = facts.hosts().stream()
                .map(host -> host.reachable() ? foreign(host) : host)
                .map(host -> changes.getOrDefault(host.host(), UnaryOperator.identity())
                        .apply(host))
                .toList();
        var desired = new DesiredCluster(manifest, Example.COMPONENTS, FileBundle.EMPTY, options);
        return Planner.plan(
                kind,
                ClusterView.of(desired, new ClusterFacts(hosts, facts.api(), FormerHosts.NONE), OsCatalog.shipped()));
    }

    private HostFacts foreign(HostFacts host) {
        var lines =
                collected.stream().map(fact -> "check.adoption=" + fact + "\n").collect(Collectors.joining());
        return host.toBuilder()
                .cluster(host.cluster().toBuilder()
                        .owner("")
                        .complete(false)
                        .caHash("ca")
                        .build())
                .checks(HostFactsParser.parse(host.host(), lines, 0, Long.MAX_VALUE)
                        .checks())
                .build();
    }

    private static HostFacts owned(HostFacts host, String cluster) {
        return host.toBuilder()
                .cluster(
                        host.cluster().toBuilder().owner(cluster).complete(true).build())
                .checks(List.of())
                .build();
    }
}
