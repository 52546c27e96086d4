package dev.kubeone.workflows.orchestration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.model.plan.Finding;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.run.RunState;
import dev.kubeone.workflows.Example;
import dev.kubeone.workflows.FakeWorld;
import dev.kubeone.workflows.connection.WorkflowJson;
import dev.kubeone.workflows.contract.Names;
import dev.kubeone.workflows.contract.RunAttributes;
import dev.kubeone.workflows.contract.RunContracts.ApplyWorkflow;
import dev.kubeone.workflows.orchestration.RunWorkflows.ApplyWorkflowImpl;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.client.WorkflowOptions;
import io.temporal.testing.TestEnvironmentOptions;
import io.temporal.testing.TestWorkflowEnvironment;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An apply observes the API together with the hosts, and in full only if that finds something. */
class BriefObservationTest {
    private final FakeWorld world = new FakeWorld();

    @BeforeEach
    void cluster() {
        world.installed = true;
    }

    @Test
    void aClusterThatMatchesItsManifestGetsNoProbePodsAndNoSafetyChecks() {
        assertThat(apply()).isEqualTo(RunState.NOTHING_TO_DO);
        assertThat(observations()).containsExactly("brief");
    }

    @Test
    void aChangeIsPlannedFromAllFactsAndConfirmedBriefly() {
        world.wants("All", Example.lane(Example.step("cp-1", "A")));

        assertThat(apply()).isEqualTo(RunState.DONE);
        assertThat(observations()).containsExactly("brief", "full", "brief");
    }

    @Test
    void aFindingLeadsToAllFacts() {
        world.found.add(
                Finding.of("dns", DriftKind.system, "cluster", List.of(Difference.because("DNS is down")), "", 0));

        assertThat(apply()).isEqualTo(RunState.DRIFT_FOUND);
        assertThat(observations()).containsExactly("brief", "full");
    }

    @Test
    void theBriefFactsAreIgnoredIfAnApiServerIsNotHealthy() {
        world.withoutApi = "cp-2";

        assertThat(apply()).isEqualTo(RunState.NOTHING_TO_DO);
        assertThat(observations()).contains("full");
    }

    @Test
    void aFailedBriefObservationDoesNotFailTheRun() {
        world.briefFails = true;

        assertThat(apply()).isEqualTo(RunState.NOTHING_TO_DO);
        assertThat(observations()).containsExactly("brief", "full");
    }

    private List<String> observations() {
        return world.apiRequests.stream()
                .map(request -> request.needs(RunKind.Facts.PROBE_PODS) && request.needs(RunKind.Facts.SAFETY)
                        ? "full"
                        : request.needs(RunKind.Facts.PROBE_PODS) || request.needs(RunKind.Facts.SAFETY)
                                ? "partial"
                                : "brief")
                .toList();
    }

    private RunState apply() {
        try (var environment = TestWorkflowEnvironment.newInstance(TestEnvironmentOptions.newBuilder()
                .setWorkflowClientOptions(WorkflowClientOptions.newBuilder()
                        .setDataConverter(WorkflowJson.dataConverter())
                        .build())
                .build())) {
            RunAttributes.ALL.forEach(key -> environment.registerSearchAttribute(key.getName(), key.getValueType()));
            var worker = environment.newWorker("brief");
            worker.registerWorkflowImplementationTypes(ApplyWorkflowImpl.class);
            worker.registerActivitiesImplementations(world.activities());
            environment.start();
            var stub = environment
                    .getWorkflowClient()
                    .newWorkflowStub(
                            ApplyWorkflow.class,
                            WorkflowOptions.newBuilder()
                                    .setTaskQueue("brief")
                                    .setWorkflowId(Names.clusterWorkflow("demo"))
                                    .build());
            WorkflowClient.start(
                    stub::apply,
                    new RunRequest(
                            Example.manifest("demo", 3, 1),
                            FileBundle.EMPTY,
                            true,
                            false,
                            "ann@laptop",
                            RunOptions.NONE));
            Awaitility.await()
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> stub.status().state().over());
            return stub.status().state();
        }
    }
}
