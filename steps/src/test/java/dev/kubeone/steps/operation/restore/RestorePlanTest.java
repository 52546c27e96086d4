package dev.kubeone.steps.operation.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.model.backup.Backup;
import dev.kubeone.model.backup.BackupBuilder;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.plan.Stage;
import dev.kubeone.steps.Example;
import dev.kubeone.steps.InstalledCluster;
import dev.kubeone.steps.etcd.data.MemberData;
import dev.kubeone.steps.operation.Planner;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.DesiredCluster;
import dev.kubeone.steps.restore.RestorePoint;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
        var changes = new RestorePoint.Changes(List.of(created), 2, false);
        return new RestorePoint(
                backup,
                NOW,
                Optional.empty(),
                members,
                false,
                new RestorePoint.HostEncryption(false, true, false),
                Optional.of(changes));
    }

    private static Plan inPlace(RestorePoint point, String... unreachable) {
        var view = InstalledCluster.view(OPTIONS, List.of(unreachable), UnaryOperator.identity());
        return Planner.plan(RunKind.RESTORE, view.inspecting(point));
    }

    private static Plan onNewHosts(Backup backup) {
        var view = ClusterView.of(
                DesiredCluster.of(Example.manifest(), Example.COMPONENTS).with(RunOptions.of(OPTIONS)),
                Example.bareCluster().facts(),
                OsCatalog.shipped());
        return Planner.plan(RunKind.RESTORE, view.inspecting(point(backup, 0)));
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

        assertThat(plan.stages().stream().limit(4).map(RestorePlanTest::names))
                .containsExactly(
                        List.of("TakeBackup", "UploadSnapshot", "PrepareRestore"),
                        List.of("StopControlPlane"),
                        List.of("ReplaceEtcdData", "StartControlPlane"),
                        List.of("RestartNodeAgents"));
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
                .contains("is 5 hours old", "1 newer object (configmaps/shop/new)");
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
    void updatesKubeadmsObjectsAfterABackupFromBeforeAnUpgrade() {
        var plan = inPlace(point(BACKUP.toBuilder().kubernetesVersion("1.33.1").build(), 900));

        assertThat(plan.steps().map(PlannedStep::name)).containsSequence("RestoreAddons", "ApplyComponent");
    }

    @Test
    void refusesAnotherCaEncryptedSecretsWithoutEncryptionAndASnapshotOnNewHosts() {
        assertThat(inPlace(point(BACKUP.toBuilder().caHash("other").build(), 900))
                        .blockers())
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
        var strict = new RestorePoint.HostEncryption(true, false, false);
        var point = new RestorePoint(
                BACKUP, NOW, Optional.empty(), point(BACKUP, 900).members(), false, strict, Optional.empty());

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
}
