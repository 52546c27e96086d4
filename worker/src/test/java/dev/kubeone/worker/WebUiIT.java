package dev.kubeone.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.fleet.FleetRequest;
import dev.kubeone.model.fleet.RolloutStatus;
import dev.kubeone.model.fleet.Wave;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.UpgradePolicy;
import dev.kubeone.model.messages.Answer;
import dev.kubeone.model.messages.ApproveRequest;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.plan.ApproveEach;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.run.RunState;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.model.run.StepState;
import dev.kubeone.simulation.ExampleCluster;
import dev.kubeone.testing.DevServer;
import dev.kubeone.testing.Tier;
import dev.kubeone.workflows.contract.Names;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.client.WorkflowOptions;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how a run appears in the Web UI. Screenshots are saved to {@code target/web-ui}. */
@Tag(Tier.NIGHTLY)
class WebUiIT {
    private static final Path PICTURES = Path.of("target/web-ui");
    private static final String DETAILS = Names.DETAILS_TAB;
    private static final String PENDING = "/pending-activities";

    /** The view that the Web UI opens from its list of workflows. */
    private static final String FIRST = "";

    @Test
    void aRunsPageShowsHistoryProgressAndWaitReason(@TempDir Path folder) throws IOException {
        var server = DevServer.started(folder, List.of());
        try (var browser = Browser.in(folder);
                var site = new Site(folder, 40, Map.of(), Optional.empty(), server)) {
            site.startWorker();
            var install = site.start(ExampleCluster.named("demo", "1.33.13", 1));
            assertThat(site.result(install, 150).state()).isEqualTo(RunState.DONE);
            var look = new Look(browser, server, install);
            look.at("end", FIRST, "demo", "Completed", "KubeadmInit", "cp-1: kubeadm init", "w-1: join as a worker");
            assertThat(browser.text()).doesNotContain("Not Found");
            look.at("end-details", DETAILS, "Completed", "Done · ", "✓ all done");

            upgrade(browser, server, site);
        }
    }

    @Test
    void aRolloutsPageShowsItsWavesAndLinksToTheirRuns(@TempDir Path folder) {
        var server = DevServer.started(folder, List.of());
        try (var browser = Browser.in(folder);
                var site = new Site(folder, 1000, Map.of(), Optional.empty(), server)) {
            site.startWorker();
            site.awaitWorker();
            var waves = List.of(wave("*canary*", false, "demo"), wave("rest", true, "other"));
            var rollout = site.client()
                    .newUntypedWorkflowStub(
                            "FleetWorkflow",
                            WorkflowOptions.newBuilder()
                                    .setWorkflowId(Names.rollout("shops"))
                                    .setTaskQueue(Names.SIMULATED_TASK_QUEUE)
                                    .build());
            var run = rollout.start(
                    new FleetRequest("shops", "", RunKind.APPLY, RunOptions.NONE, false, true, "tester@test", waves));
            Awaitility.await()
                    .atMost(Duration.ofMinutes(2))
                    .ignoreExceptions()
                    .until(() -> rollout.query("status", RolloutStatus.class)
                            .awaitedWave()
                            .equals("rest"));

            new Look(browser, server, run)
                    .at(
                            "rollout-details",
                            DETAILS,
                            "waiting for approval of wave rest",
                            "1 of 2 clusters done",
                            "tester@test",
                            "kubeone-client fleet approve shops",
                            "Wave *canary*",
                            "demo: done",
                            "other: planned");
            browser.open(browser.link("demo"), "cluster/demo", "Completed", "Apply the manifest of demo");
        }
    }

    private static Wave<FleetRequest.Cluster> wave(String name, boolean approval, String cluster) {
        var member = new FleetRequest.Cluster(ExampleCluster.named(cluster, "1.34.4", 1), ExampleCluster.addons());
        return new Wave<>(name, 1, 0, "0", approval, List.of(member));
    }

    private static void upgrade(Browser browser, DevServer server, Site site) throws IOException {
        var eachBatch = RunOptions.of(new RunKind.UpgradeOptions(List.of(ApproveEach.BATCH)));
        var run = site.startUpgrade(wanted(), eachBatch);
        var look = new Look(browser, server, run);
        var asking = await(site, run, status -> status.state() == RunState.AWAITING_APPROVAL);
        look.at("approval", FIRST, "Running", "cp-1: kubeadm upgrade apply");
        look.at(
                "approval-details",
                DETAILS,
                "Awaiting approval · " + asking.doneSteps() + " of "
                        + asking.steps().size() + " steps done",
                "Waiting for approval to start: " + asking.awaitedPart(),
                "To approve, run kubeone-client approve demo.",
                "Recently completed:",
                "✓ all done");

        fault(site, "podsHeld: true");
        site.client()
                .newUntypedWorkflowStub(run.getWorkflowId())
                .update(
                        "approve",
                        Answer.class,
                        new ApproveRequest(asking.planHash(), "tester@test", asking.awaitedPart()));
        await(site, run, status -> isAt(status, "DrainNode", StepState.RUNNING));
        look.at(
                "drain-details",
                DETAILS,
                "In progress: w-1: drain the node, since 20",
                "approve by tester@test",
                "Pending Activities");
        look.at("drain-pending", PENDING, "DrainNode", "budget shop/web", "shop/web-1-w-1", "since");

        fault(site, "failing: {UpgradeKubelet: {text: the disk is broken}}");
        await(site, run, status -> status.state() == RunState.NEEDS_ATTENTION);
        look.at(
                "stopped-details",
                DETAILS,
                "Needs attention · ",
                "Waiting for a decision on failed steps, since 20",
                "Retry: kubeone-client retry demo",
                "the disk is broken",
                "⚠ stopped: upgrade the kubelet");
    }

    /** Disables quarantine, so that a failure on a worker requires a decision. */
    private static KubeOneCluster wanted() {
        var policy = UpgradePolicy.DEFAULT.toBuilder().failureBudget("0").build();
        return ExampleCluster.named("demo", "1.34.4", 1).toBuilder()
                .upgrade(policy)
                .build();
    }

    private static void fault(Site site, String fault) throws IOException {
        var file = site.folder().resolve("state/simulated/faults/w-1.yaml");
        Files.createDirectories(file.getParent());
        Files.writeString(file, fault);
    }

    private static boolean isAt(RunStatus status, String step, StepState state) {
        return status.steps().stream().anyMatch(one -> one.name().equals(step) && one.state() == state);
    }

    private static RunStatus await(Site site, WorkflowExecution run, Predicate<RunStatus> wanted) {
        return Awaitility.await()
                .atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(100))
                .until(() -> site.status(run), wanted);
    }

    /** The views of a run's page. */
    private record Look(Browser browser, DevServer server, WorkflowExecution run) {

        /** Takes a screenshot once the page displays all these strings. */
        void at(String picture, String view, String... words) {
            browser.open(page() + view, words);
            browser.picture(PICTURES.resolve(picture + ".png"));
        }

        private String page() {
            return server.webUi() + "/namespaces/default/workflows/"
                    + URLEncoder.encode(run.getWorkflowId(), StandardCharsets.UTF_8) + "/" + run.getRunId();
        }
    }
}
