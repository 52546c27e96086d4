package dev.kubeone.steps.operation.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.model.backup.Backup;
import dev.kubeone.model.backup.BackupBuilder;
import dev.kubeone.model.facts.ApiFacts;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.plan.Stage;
import dev.kubeone.steps.Example;
import dev.kubeone.steps.InstalledCluster;
import dev.kubeone.steps.ObservedCluster;
import dev.kubeone.steps.etcd.data.MemberData;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.DesiredCluster;
import dev.kubeone.steps.planner.Planner;
import dev.kubeone.steps.restore.EncryptionChoice;
import dev.kubeone.steps.restore.Identity;
import dev.kubeone.steps.restore.Lineage;
import dev.kubeone.steps.restore.RestorePoint;
import dev.kubeone.steps.rotation.KeySet;
import dev.kubeone.steps.snapshots.SnapshotObjects;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestorePlanTest {

    private static final long NOW = 1_800_000_000_000L;
    private static final RunKind.RestoreOptions OPTIONS = new RunKind.RestoreOptions("latest", NOW);
    private static final Backup BACKUP = BackupBuilder.builder()
            .clusterUid("")
            .clusterId("")
            .controlPlanes(List.of())
            .recipients(List.of())
            .cluster("demo")
            .name("b1")
            .kind(Backup.Kind.FULL)
            .takenAtMs(NOW - Duration.ofHours(5).toMillis())
            .kubernetesVersion("1.34.4")
            .endpoint("192.0.2.10:6443")
            .caHash(InstalledCluster.CA)
            .revision(700)
            .encryptionConfig("")
            .build();

    private static RestorePoint point(Backup backup, long revision, String... created) {
        var members = IntStream.rangeClosed(1, 3)
                .mapToObj(n -> new MemberData(
                        "cp-" + n,
                        0,
                        "cp-" + n,
                        "https://192.0.2.1" + n + ":2380",
                        Optional.of(new MemberData.State("7", "" + n, true, revision, revision, Map.of())),
                        "",
                        List.of()))
                .toList();
        var changes = new RestorePoint.Changes(List.of(created), 2, false, List.of("serviceaccounts/shop/leaked"));
        return new RestorePoint(
                backup,
                NOW,
                Optional.empty(),
                members,
                Optional.empty(),
                lineage(identity("uid", "ca", "sa"), true),
                EncryptionChoice.DISABLED,
                Optional.of(changes));
    }

    private static Plan inPlace(RestorePoint point, String... unreachable) {
        var view = InstalledCluster.view(OPTIONS, List.of(unreachable), UnaryOperator.identity());
        return Planner.plan(RunKind.RESTORE, view.inspecting(point));
    }

    private static Identity identity(String uid, String cas, String tokenKey) {
        return new Identity(List.of(uid), List.of(cas.split(" ")), List.of(tokenKey), List.of());
    }

    private static Lineage lineage(Identity now, boolean continuous) {
        return new Lineage(identity("uid", "ca", "sa"), Optional.of(now), continuous, Optional.empty());
    }

    private static RestorePoint with(EncryptionChoice encryption) {
        return with(point(BACKUP, 900).lineage(), encryption);
    }

    private static RestorePoint with(Lineage lineage) {
        return with(lineage, EncryptionChoice.DISABLED);
    }

    /** The backup has the worker node gone instead of w-1, and a machine. */
    private static RestorePoint with(Lineage lineage, EncryptionChoice encryption) {
        var nodes = Stream.of("cp-1", "cp-2", "cp-3", "gone", "machine")
                .map(name -> new SnapshotObjects.Node(name, Map.of("zone", "a"), name.equals("machine")))
                .toList();
        var objects = new SnapshotObjects("uid", "", "mode: ipvs", nodes, List.of(), Set.of(), true, Set.of());
        return new RestorePoint(
                BACKUP,
                NOW,
                Optional.empty(),
                point(BACKUP, 900).members(),
                Optional.of(objects),
                lineage,
                encryption,
                Optional.empty());
    }

    private static Map<String, String> inputs(Plan plan, String step) {
        return plan.steps()
                .filter(each -> each.name().equals(step))
                .findFirst()
                .orElseThrow()
                .inputs();
    }

    private static Plan onNewHosts(Backup backup) {
        return onNewHosts(point(backup, 0));
    }

    private static Plan onNewHosts(RestorePoint point) {
        var view = ClusterView.of(
                DesiredCluster.of(Example.manifest(), Example.COMPONENTS).with(RunOptions.of(OPTIONS)),
                Example.bareCluster().facts(),
                OsCatalog.shipped());
        return Planner.plan(RunKind.RESTORE, view.inspecting(point));
    }

    private static List<String> names(Stage stage) {
        return stage.lanes().stream()
                .flatMap(lane -> lane.steps().stream())
                .map(PlannedStep::name)
                .distinct()
                .toList();
    }

    @Test
    void preparesEverywhereThenStopsEverywhereThenStarts() {
        var plan = inPlace(point(BACKUP, 900, "configmaps/shop/new"));

        assertThat(plan.stages().stream().limit(5).map(RestorePlanTest::names))
                .containsExactly(
                        List.of("TakeBackup", "PruneKeptData", "UploadSnapshot", "PrepareRestore"),
                        List.of("StopControlPlane"),
                        List.of("ReplaceEtcdData", "StartControlPlane"),
                        List.of("UpdateRestoredObjects"),
                        List.of("RestartNodeAgents", "SetNodeMetadata"));
        assertThat(plan.steps()
                        .filter(step -> step.name().equals("PrepareRestore"))
                        .map(step -> Stream.of("INITIAL_CLUSTER", "TOKEN", "BUMP")
                                .map(step.inputs()::get)
                                .toList())
                        .distinct())
                .containsExactly(List.of(
                        "cp-1=https://192.0.2.11:2380,cp-2=https://192.0.2.12:2380,cp-3=https://192.0.2.13:2380",
                        "kubeone-" + NOW,
                        Long.toString(NOW * 10 - 700)));
        assertThat(String.join("\n", plan.warnings()))
                .contains(
                        "is 5 hours old",
                        "1 newer object (configmaps/shop/new)",
                        "grant access: serviceaccounts/shop/leaked");
    }

    @Test
    void writesDuringTheApprovalDoNotChangeThePlan() {
        assertThat(inPlace(point(BACKUP, 900)).hash())
                .isEqualTo(inPlace(point(BACKUP, 990, "pods/shop/new")).hash());
    }

    @Test
    void theRevisionRisesEvenIfTheClockIsBehind() {
        assertThat(point(BACKUP, NOW * 20).newRevision()).isGreaterThanOrEqualTo(NOW * 20 + 1_000_000_000);
    }

    @Test
    void noResetIsAdvisedForAReleaseThatCannotBeInstalled() {
        var backup = BACKUP.toBuilder().kubernetesVersion("1.30.3").build();

        assertThat(inPlace(point(backup, 900)).blockers())
                .map(Blocker::next)
                .containsExactly("choose a newer backup; Kubernetes 1.30.3 cannot be installed");
    }

    @ParameterizedTest
    @CsvSource({"1.35.0,true", "1.34.9,false", "1.33.1,false", "1.32.9,true", "'',true"})
    void acceptsTheSameAndThePreviousMinorRelease(String version, boolean refused) {
        var backup = BACKUP.toBuilder().kubernetesVersion(version).build();

        for (var plan : List.of(inPlace(point(backup, 900)), onNewHosts(backup))) {
            assertThat(plan.blockers().stream().map(Blocker::guard))
                    .isEqualTo(refused ? List.of("BackupCompatible") : List.of());
        }
    }

    @Test
    void saysThatTheVersionStaysAndHowToGetTheOldOne() {
        var older = BACKUP.toBuilder().kubernetesVersion("1.33.1").build();

        assertThat(inPlace(point(older, 900)).warnings())
                .anyMatch(text -> text.matches(
                        "the cluster stays at Kubernetes 1.34.4.*start-reset.*to 1.33.1 and restore this backup"));
        assertThat(inPlace(point(BACKUP, 900)).warnings()).noneMatch(text -> text.contains("stays at"));
        assertThat(inPlace(point(older.toBuilder().kind(Backup.Kind.SNAPSHOT).build(), 900))
                        .warnings())
                .anyMatch(text -> text.contains("needs a full backup"))
                .noneMatch(text -> text.contains("start-reset"));
        assertThat(onNewHosts(older).warnings()).noneMatch(text -> text.contains("stays at"));
    }

    @Test
    void updatesKubeadmsObjectsAfterABackupFromBeforeAnUpgrade() {
        var plan = inPlace(point(BACKUP.toBuilder().kubernetesVersion("1.33.1").build(), 900));

        assertThat(plan.steps().map(PlannedStep::name)).containsSequence("RestoreAddons", "ApplyComponent");
        assertThat(inputs(plan, "RestoreAddons"))
                .containsEntry("ADDONS", "kubeadm-config kubelet-config coredns kube-proxy-image");
        assertThat(inputs(inPlace(point(BACKUP, 900)), "RestoreAddons")).containsEntry("ADDONS", "kubeadm-config");
    }

    /** The manifest has 1.34.4, so kubeadm's other objects are left alone. */
    @ParameterizedTest
    @CsvSource({"1.35.4,false", "1.35.5,true"})
    void createsTheKubeletBindingIfTheRunningVersionNeedsIt(String running, boolean creates) {
        var view = InstalledCluster.view(OPTIONS, List.of(), host -> running(host, running));

        var plan = Planner.plan(RunKind.RESTORE, view.inspecting(point(BACKUP, 900)));

        assertThat(plan.blockers()).isEmpty();
        assertThat(plan.steps().flatMap(step -> Stream.ofNullable(step.inputs().get("ADDONS"))))
                .isEqualTo(creates ? List.of("ClusterRoleBinding/kubeadm:apiserver-kubelet-client") : List.of());
    }

    @Test
    void createsTheKubeletBindingWithKubeadmsOtherObjectsAfterAnUpgrade() {
        var view = InstalledCluster.view(OPTIONS, List.of(), host -> running(host, "1.35.5"));

        assertThat(inputs(
                        Planner.plan(RunKind.RESTORE, view.to("1.35.5").inspecting(point(BACKUP, 900))),
                        "RestoreAddons"))
                .containsEntry(
                        "ADDONS",
                        "kubeadm-config kubelet-config coredns kube-proxy-image"
                                + " ClusterRoleBinding/kubeadm:apiserver-kubelet-client");
    }

    private static HostFacts running(HostFacts host, String version) {
        var versions = new HashMap<>(host.components().versions());
        versions.replaceAll((pod, old) -> version);
        return host.toBuilder()
                .components(host.components().toBuilder().versions(versions).build())
                .build();
    }

    @Test
    void newHostsEncryptOnlyIfTheBackupDoes() {
        for (var file : List.of("", "/etc/kubernetes/pki/kubeone/encryption.yaml")) {
            var plan = onNewHosts(BACKUP.toBuilder().encryptionConfig(file).build());

            assertThat(plan.blockers()).isEmpty();
            assertThat(plan.steps().filter(step -> step.name().equals("KubeadmInit")))
                    .singleElement()
                    .matches(step -> step.inputs().containsKey("ENCRYPTION") != file.isEmpty());
        }
    }

    @Test
    void refusesAnotherCaEncryptedSecretsWithoutEncryptionAndASnapshotOnNewHosts() {
        assertThat(inPlace(with(lineage(identity("uid2", "ca2", "sa2"), false))).blockers())
                .extracting(Blocker::guard)
                .containsExactly("BackupOfThisCluster");
        assertThat(inPlace(point(BACKUP.toBuilder().encryptionConfig("/e.yaml").build(), 900))
                        .blockers()
                        .get(0)
                        .why())
                .contains("encryption is disabled");
        assertThat(onNewHosts(BACKUP.toBuilder().kind(Backup.Kind.SNAPSHOT).build())
                        .blockers()
                        .get(0)
                        .why())
                .contains("only an etcd snapshot");
    }

    @Test
    void refusesPlainSecretsThatTheApiServerCouldNotRead() {
        var point = with(new EncryptionChoice(true, EncryptionChoice.CURRENT, Set.of(), false, false));

        assertThat(inPlace(point).blockers().get(0).why()).contains("no identity provider");
    }

    @Test
    void needsEveryControlPlaneButNotEveryWorker() {
        assertThat(inPlace(point(BACKUP, 900), "cp-3").blockers())
                .extracting(Blocker::where)
                .containsExactly("cp-3");
        var plan = inPlace(point(BACKUP, 900), "w-1");
        assertThat(plan.steps().map(PlannedStep::host)).contains("cp-3").doesNotContain("w-1");
        assertThat(plan.warnings()).contains("w-1 is unreachable; restart its kubelet when it returns");
    }

    @Test
    void theSystemWorkloadsAreAwaitedLastUnlessAHostIsMissing() {
        assertThat(List.of(inPlace(point(BACKUP, 900)), onNewHosts(BACKUP)))
                .allSatisfy(plan -> assertThat(plan.stages().stream().map(RestorePlanTest::names))
                        .endsWith(List.of("AwaitSystemWorkloads"), List.of("RecordCompletion")));
        assertThat(inPlace(point(BACKUP, 900), "w-1").steps().map(PlannedStep::name))
                .contains("RestartNodeAgents")
                .doesNotContain("AwaitSystemWorkloads");
    }

    @Test
    void newHostsJoinOnlyAfterTheOldNodesAndPodsAreGone() {
        var plan = onNewHosts(BACKUP);

        assertThat(plan.steps().filter(step -> step.host().equals("cp-1")).map(PlannedStep::name))
                .containsSubsequence(
                        "PullImages",
                        "UploadSnapshot",
                        "PrepareRestore",
                        "RemoveLostNodes",
                        "KubeadmInit",
                        "RemoveLostPods");
        assertThat(plan.steps().filter(step -> step.name().startsWith("Join")))
                .hasSize(3)
                .allSatisfy(step -> assertThat(step.after()).contains("cp-1/RemoveLostPods"));
        assertThat(plan.steps()
                        .filter(step -> step.name().equals("KubeadmInit"))
                        .findAny()
                        .orElseThrow()
                        .inputs())
                .containsKey("SEED");
    }

    @ParameterizedTest
    @CsvSource({"'',ca ca2,sa2", "emptied,ca2,sa", "uid,ca2,sa2"})
    void oneSharedFactIdentifiesTheClusterAndItsCurrentCasArePublished(String uid, String cas, String tokenKey) {
        var plan = inPlace(with(lineage(identity(uid, cas, tokenKey), false)));

        assertThat(plan.steps().map(PlannedStep::name))
                .containsSubsequence("PublishCa", "RestartNodeAgents", "RestartWorkloads");
        assertThat(plan.warnings().stream().anyMatch(text -> text.contains("stays revoked")))
                .isEqualTo(tokenKey.equals("sa2"));
    }

    @Test
    void namesEveryRevokedCredentialThatReturns() {
        assertThat(String.join(
                        "\n",
                        onNewHosts(with(lineage(identity("uid", "ca ca2", "sa2"), false)))
                                .warnings()))
                .contains("service account key was revoked by a later rotation and is valid again")
                .doesNotContain("CA was revoked");
        assertThat(inPlace(with(new EncryptionChoice(true, EncryptionChoice.BACKUP, Set.of(), true, false)))
                        .warnings())
                .anyMatch(text -> text.contains("that key is valid again"));
    }

    @ParameterizedTest
    @CsvSource({"true,gone", "false,''"})
    void namesChangedNodesAndDeletesOnlyThoseThatTheSameDataShowsAsRemoved(boolean continuous, String deleted) {
        var down = InstalledCluster.view(OPTIONS, List.of(), UnaryOperator.identity());
        var nodes = Stream.of("cp-1", "w-1")
                .map(name -> new ApiFacts.NodeFacts(
                        name,
                        true,
                        false,
                        true,
                        "1.34.4",
                        List.of(),
                        Map.of("zone", "a", "disk", "ssd"),
                        Map.of(),
                        List.of(),
                        ""))
                .toList();
        var view = down.seeing(new ClusterFacts(
                down.facts().hosts(),
                ApiFacts.NONE.toBuilder().reachable(true).nodes(nodes).build(),
                FormerHosts.NONE));

        var plan =
                Planner.plan(RunKind.RESTORE, view.inspecting(with(lineage(identity("uid", "ca", "sa"), continuous))));

        assertThat(inputs(plan, "UpdateRestoredObjects")).containsEntry("REMOVED_NODES", deleted);
        assertThat(String.join("\n", plan.warnings()))
                .containsPattern("return with the backup.*: gone")
                .containsPattern("lose their Node.*: w-1")
                .contains("cp-1 (disk), w-1 (disk, zone)");
    }

    @Test
    void newHostsKeepMachinesAndJoinAfterAnOpenRotationIsInstalled() {
        var plan = onNewHosts(with(
                new Lineage(identity("uid", "ca ca2", "sa"), Optional.empty(), false, Optional.of(KeySet.TRUSTED))));

        assertThat(inputs(plan, "RemoveLostNodes")).containsEntry("LOST", "cp-1 cp-2 cp-3 gone");
        assertThat(inputs(plan, "InstallKeys")).containsEntry("KEY_SET", "trusted");
        assertThat(plan.steps().filter(step -> step.name().startsWith("Join")))
                .hasSize(3)
                .allSatisfy(step -> assertThat(step.after()).contains("cp-1/PublishCa"));
    }

    @Test
    void aBackupFromBeforeThePodSubnetGrewGetsTheCurrentPodNetwork() {
        var view = InstalledCluster.view(OPTIONS, List.of(), UnaryOperator.identity());
        var then = new ObservedCluster().with("clusterNetwork: {cni: {flannel: {}}}").manifest;
        var now = then.toBuilder()
                .clusterNetwork(then.clusterNetwork().toBuilder()
                        .podSubnet("10.240.0.0/13")
                        .build())
                .build();
        var plain = point(BACKUP, 900);
        var point = new RestorePoint(
                BACKUP,
                NOW,
                Optional.of(then),
                plain.members(),
                plain.objects(),
                plain.lineage(),
                plain.encryption(),
                plain.changes());
        var grown = ClusterView.of(
                DesiredCluster.of(now, Example.COMPONENTS).with(RunOptions.of(OPTIONS)),
                view.facts(),
                OsCatalog.shipped());

        var plan = Planner.plan(RunKind.RESTORE, grown.inspecting(point));

        assertThat(plan.blockers()).isEmpty();
        assertThat(plan.steps().map(PlannedStep::name))
                .containsSubsequence("StartControlPlane", "ApplyComponent", "RestartNodeAgents");
    }
}
