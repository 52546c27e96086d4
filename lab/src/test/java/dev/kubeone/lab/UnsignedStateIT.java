package dev.kubeone.lab;

import static dev.kubeone.lab.SimulatedSite.CLUSTER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.manifest.Versions;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.messages.ScheduledRequest;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.model.run.RunState;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.testing.NeedsLab;
import dev.kubeone.testing.Tier;
import dev.kubeone.workflows.contract.Names;
import dev.kubeone.workflows.contract.OutdatedSchedule;
import dev.kubeone.workflows.contract.ScheduledReconcileWorkflow;
import dev.kubeone.workflows.trust.RunStart;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.schedules.Schedule;
import io.temporal.client.schedules.ScheduleActionStartWorkflow;
import io.temporal.client.schedules.ScheduleClient;
import io.temporal.client.schedules.ScheduleClientOptions;
import io.temporal.client.schedules.ScheduleOptions;
import io.temporal.client.schedules.ScheduleSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Schedules and runs as a release without signatures wrote them: no header, and no memo in the schedule's action. */
@NeedsLab
@ResourceLock(LabHosts.THIRD_LANE)
class UnsignedStateIT {
    private static final String FAULT = "an injected fault";
    private static final String UNSIGNED = "the request is unsigned";

    private SimulatedSite site;
    private RunRequest installed;

    @BeforeEach
    void aWorkerThatChecksNoSignaturesHasInstalledACluster(@TempDir Path folder) {
        site = new SimulatedSite(folder);
        site.startWorker("server");
        site.client("apply", "-y").mustSucceed();
        installed = RunStart.read(site.temporal(), Names.clusterWorkflow(CLUSTER), "")
                .input(RunRequest.class);
    }

    @AfterEach
    void stop() {
        site.close();
    }

    @Test
    void anOpenUpgradeAndAScheduleAreListedAndContinueOnceTheyAreSigned() throws IOException {
        var upgrade = upgrade();
        startParked(upgrade);
        createSchedule(upgrade);
        site.startWorker("signatures");

        site.client("retry", CLUSTER).mustSucceed();
        awaitParkedBy(UNSIGNED);

        assertThat(site.client("list").output()).contains("prod needs attention", "kubeone-client sign prod");
        assertThat(site.client("schedule", "list").output()).contains("needs attention", "is unsigned");
        var unconfirmed = site.client("sign");
        assertThat(unconfirmed.code()).isEqualTo(2);
        assertThat(unconfirmed.output())
                .contains("prod: run: upgrade -y, Kubernetes 1.34.4", "cp-1 (192.0.2.11)", "nothing was signed")
                .contains("prod: schedule: reconcile every 300d, Kubernetes 1.34.4, --fix labels,addons");
        site.allow("bob", "kubeone:operate,kubeone:approve");
        var withoutTheRole = site.as("bob", "sign", "-y");
        assertThat(withoutTheRole.code()).as(withoutTheRole.output()).isEqualTo(15);
        assertThat(status().state()).isEqualTo(RunState.NEEDS_ATTENTION);

        assertThat(site.client("sign", "-y").mustSucceed().output())
                .contains("prod: run: signed by owner; 1 step to be retried", "prod: schedule: signed");

        site.awaitRun();
        assertThat(status().state()).isEqualTo(RunState.DONE);
        site.fire();
        var schedule = site.json("schedule", "describe", CLUSTER);
        assertThat(schedule.at("/lastFiring/outcome").asText()).isEqualTo("NOTHING_TO_DO");
        assertThat(schedule.at("/attention").asText()).isEmpty();
    }

    @Test
    @Tag(Tier.NIGHTLY)
    void signingDoesNotReviveAManifestThatAnEarlierReleaseHasSuperseded() throws IOException {
        createSchedule(installed);
        var original = site.schedule();
        site.addAddon("second");
        site.client("apply", "-y").mustSucceed();
        // The worker of an earlier release would have left the schedule alone.
        site.editSchedule(now ->
                now.with(schedule -> schedule.setAction(original.schedule().getAction())));
        assertThat(site.schedule().outdatedMark()).isEmpty();
        site.startWorker("signatures");
        site.fire();
        assertThat(site.client("schedule", "describe", CLUSTER).output()).contains("last outcome: failed", UNSIGNED);

        assertThat(site.client("sign", CLUSTER, "-y").mustSucceed().output()).contains("signed, but", "outdated");

        // Without the mark, it is a signed schedule of the release that introduced signatures.
        site.editSchedule(now -> now.with(schedule -> schedule.getActionBuilder()
                .getStartWorkflowBuilder()
                .getMemoBuilder()
                .removeFields(OutdatedSchedule.MEMO)));
        site.fire();
        site.client("drift").mustSucceed();
        assertThat(site.json("schedule", "describe", CLUSTER)
                        .at("/lastFiring/message")
                        .asText())
                .contains("outdated, so nothing was changed", "changed the cluster with a different manifest");
        assertThat(site.schedule().outdatedMark()).isPresent();
    }

    private RunRequest upgrade() {
        var manifest = installed.manifest().toBuilder()
                .versions(new Versions("1.34.4"))
                .build();
        return new RunRequest(manifest, installed.files(), true, false, "ana@desk", RunOptions.NONE);
    }

    private void startParked(RunRequest upgrade) {
        site.setFault("failing: {KubeadmUpgradeApply: {}}\n");
        var options = options(Names.clusterWorkflow(CLUSTER));
        site.temporal().newUntypedWorkflowStub("UpgradeWorkflow", options).start(upgrade);
        awaitParkedBy(FAULT);
        site.setFault("");
    }

    private void createSchedule(RunRequest run) {
        var client = site.temporal();
        var fixing = run.with(RunOptions.NONE.withFix(EnumSet.of(DriftKind.labels, DriftKind.addons)));
        var action = ScheduleActionStartWorkflow.newBuilder()
                .setWorkflowType(ScheduledReconcileWorkflow.class)
                .setArguments(new ScheduledRequest(fixing, "Look after prod"))
                .setOptions(options(Names.schedule(CLUSTER)))
                .build();
        var times = ScheduleSpec.newBuilder().setCronExpressions(List.of("0 3 29 2 *"));
        ScheduleClient.newInstance(
                        client.getWorkflowServiceStubs(),
                        ScheduleClientOptions.newBuilder()
                                .setDataConverter(client.getOptions().getDataConverter())
                                .build())
                .createSchedule(
                        Names.schedule(CLUSTER),
                        Schedule.newBuilder()
                                .setAction(action)
                                .setSpec(times.build())
                                .build(),
                        ScheduleOptions.newBuilder()
                                .setMemo(Map.of("fix", "labels, addons", "rhythm", "every 300d"))
                                .build());
    }

    private static WorkflowOptions options(String id) {
        return WorkflowOptions.newBuilder()
                .setWorkflowId(id)
                .setTaskQueue(Names.SIMULATED_TASK_QUEUE)
                .build();
    }

    private void awaitParkedBy(String reason) {
        SimulatedSite.patiently("the run to park with: " + reason)
                .ignoreExceptions()
                .until(
                        this::status,
                        status -> status.state() == RunState.NEEDS_ATTENTION
                                && status.steps().stream()
                                        .anyMatch(step -> step.message().contains(reason)));
    }

    private RunStatus status() {
        return site.temporal()
                .newUntypedWorkflowStub(Names.clusterWorkflow(CLUSTER))
                .query("status", RunStatus.class);
    }
}
