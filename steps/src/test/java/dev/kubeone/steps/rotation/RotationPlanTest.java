package dev.kubeone.steps.rotation;

import static dev.kubeone.steps.ObservedCluster.blockers;
import static dev.kubeone.steps.ObservedCluster.ids;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.facts.CheckFact;
import dev.kubeone.model.manifest.Features;
import dev.kubeone.model.pki.Credential;
import dev.kubeone.model.pki.RotationGoal;
import dev.kubeone.model.plan.Finding;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.ObservedCluster;
import dev.kubeone.steps.pki.RotationState;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a rotation plans from each recorded state, and how other runs treat it. */
class RotationPlanTest {
    private final ObservedCluster cluster = new ObservedCluster();

    @ParameterizedTest
    @CsvSource({
        ",NEXT,TRUST",
        ",DROP,TRUST SWITCH DROP",
        ",ROLLBACK,",
        "TRUSTING,NEXT,TRUST",
        "TRUSTED,NEXT,SWITCH",
        "TRUSTED,TRUST,",
        "TRUSTED,ROLLBACK,DISCARD",
        "SWITCHING,NEXT,SWITCH",
        "SWITCHING,ROLLBACK,REVERT DISCARD",
        "SWITCHED,SWITCH,",
        "SWITCHED,NEXT,DROP",
        "DROPPING,NEXT,DROP",
        "REVERTING,ROLLBACK,REVERT DISCARD",
        "DISCARDING,ROLLBACK,DISCARD"
    })
    void legsFollowFromStateAndGoal(RotationState state, RotationGoal goal, String legs) {
        assertThat(Route.of(Credential.CA, Optional.ofNullable(state), goal).legs().stream()
                        .map(Enum::name)
                        .collect(Collectors.joining(" ")))
                .isEqualTo(legs == null ? "" : legs);
    }

    @Test
    void aWholeRotationStartsWithABackupAndHasUniqueStepIds() {
        var plan = rotate(Credential.CA, RotationGoal.DROP);

        assertThat(ids(plan, ".*")).doesNotHaveDuplicates().startsWith("cluster/TakeBackup", "cp-1/PrepareRotation");
        assertThat(ids(plan, "InstallKeys|CheckControlPlane").subList(0, 3))
                .containsExactly("cp-1/InstallKeys/trust", "cp-1/CheckControlPlane/trust", "cp-2/InstallKeys/trust");
        assertThat(ids(plan, ".*"))
                .containsSubsequence(
                        "w-1/FollowCa/trust",
                        "cluster/RestartWorkloads/trust",
                        "cluster/CheckDependents/before/switch",
                        "cp-1/InstallKeys/switch",
                        "cp-3/InstallKeys/switch",
                        "cp-1/FollowCa/switch",
                        "w-1/ApproveServingCertificate/switch",
                        "cluster/CheckDependents/before/drop",
                        "cp-1/InstallKeys/drop",
                        "cluster/TakeBackup/new");
    }

    @Test
    void theLatestStateCountsAndAHostWithoutItReceivesTheFiles() {
        cluster.add("cp-1", CheckFact.of("pki.rotation", "ca", "switching"));
        cluster.add("cp-2", CheckFact.of("pki.rotation", "ca", "switched"));

        assertThat(ids(rotate(Credential.CA, RotationGoal.NEXT), "PrepareRotation|InstallKeys"))
                .containsExactly(
                        "cp-3/PrepareRotation",
                        "cp-1/InstallKeys/drop",
                        "cp-2/InstallKeys/drop",
                        "cp-3/InstallKeys/drop");
    }

    @Test
    void aControlPlaneThatIsDownIsRestartedFirst() {
        recorded("ca", "trusting");
        ObservedCluster.CONTROL_PLANES.forEach(host -> cluster.change(
                host,
                state -> state.toBuilder().apiHealthy(!host.equals("cp-2")).build()));

        assertThat(ids(rotate(Credential.CA, RotationGoal.ROLLBACK), "InstallKeys"))
                .startsWith("cp-2/InstallKeys/discard");
    }

    @Test
    void secretsAreRewrittenBeforeEitherKeyIsRemoved() {
        recorded("encryption-key", "switched");

        assertThat(ids(rotate(Credential.ENCRYPTION_KEY, RotationGoal.NEXT), "RewriteSecrets|InstallKeys"))
                .startsWith("cp-1/RewriteSecrets/before/drop", "cp-1/InstallKeys/drop");
        var back = rotate(Credential.ENCRYPTION_KEY, RotationGoal.ROLLBACK);
        assertThat(ids(back, "RewriteSecrets|InstallKeys"))
                .containsSubsequence(
                        "cp-3/InstallKeys/revert", "cp-1/RewriteSecrets/revert", "cp-1/InstallKeys/discard");
        assertThat(back.steps().filter(step -> step.name().equals("RewriteSecrets")))
                .noneMatch(step -> step.policy().skippable());
    }

    @Test
    void requestsThatDoNotFitAreRefused() {
        assertThat(blockers(rotate(Credential.ENCRYPTION_KEY, RotationGoal.NEXT)))
                .singleElement()
                .asString()
                .contains("not encrypted");

        recorded("ca", "dropping");
        assertThat(blockers(rotate(Credential.CA, RotationGoal.ROLLBACK)))
                .singleElement()
                .asString()
                .contains("no longer be rolled back");
        assertThat(blockers(rotate(Credential.SERVICE_ACCOUNT_KEY, RotationGoal.NEXT)))
                .singleElement()
                .asString()
                .contains("only one credential");
    }

    @Test
    void aCustomConfigurationDoesNotReplaceBothKeys() {
        recorded("encryption-key", "switched");
        var custom = cluster.manifest.features().toBuilder()
                .encryptionProviders(Features.EncryptionProviders.of(true, "env:KEYS"));
        cluster.manifest = cluster.manifest.toBuilder().features(custom.build()).build();

        assertThat(blockers(cluster.plan(RunKind.APPLY))).anyMatch(text -> text.startsWith("RotationPending"));
    }

    @Test
    void anExternalCaIsNotRotated() {
        cluster.add("cp-2", CheckFact.of("pki.absentCaKeys", "/etc/kubernetes/pki/ca.key"));

        assertThat(blockers(rotate(Credential.CA, RotationGoal.NEXT)))
                .singleElement()
                .asString()
                .startsWith("CaKeysPresent");
    }

    @Test
    void aWaitingRotationIsNotDriftButBlocksAnUpgrade() {
        recorded("ca", "trusted");

        var drift = cluster.plan(RunKind.RECONCILE);
        assertThat(drift.findings()).noneMatch(finding -> finding.what().contains("rotation"));
        assertThat(drift.warnings()).anyMatch(text -> text.contains("has completed its trust phase"));
        assertThat(blockers(cluster.plan(RunKind.UPGRADE))).anyMatch(text -> text.startsWith("NoCaRotation"));
    }

    @Test
    void anInterruptedPhaseIsReportedInsteadOfTheDifferingCas() {
        recorded("ca", "trusting");
        cluster.change("cp-1", state -> state.toBuilder().caHash("both").build());

        assertThat(cluster.plan(RunKind.RECONCILE).findings().stream().map(Finding::id))
                .contains("cp-1/rotation")
                .noneMatch(id -> id.endsWith("/authority"));
    }

    private void recorded(String credential, String state) {
        ObservedCluster.CONTROL_PLANES.forEach(
                host -> cluster.add(host, CheckFact.of("pki.rotation", credential, state)));
    }

    private Plan rotate(Credential credential, RotationGoal goal) {
        return cluster.plan(RunKind.ROTATE, new RunKind.RotateOptions(credential, goal, false, false, 1));
    }

    @Test
    void thePlanNamesItsPhasesAndTheFollowingOne() {
        var first = Route.of(Credential.CA, Optional.empty(), RotationGoal.NEXT);
        var rest = Route.of(Credential.ENCRYPTION_KEY, Optional.of(RotationState.TRUSTED), RotationGoal.DROP);
        var back = Route.of(Credential.CA, Optional.of(RotationState.SWITCHED), RotationGoal.ROLLBACK);

        assertThat(Stream.of(first, rest, back).map(Route::action))
                .containsExactly(
                        "rotate the CAs, phase 1 of 3 (trust)",
                        "rotate the encryption key, phases 2 to 3 of 3 (switch, drop)",
                        "roll back the rotation of the CAs");
        assertThat(Stream.of(first, rest, back).map(Route::following))
                .containsExactly(Optional.of(Route.Leg.SWITCH), Optional.empty(), Optional.empty());
    }
}
