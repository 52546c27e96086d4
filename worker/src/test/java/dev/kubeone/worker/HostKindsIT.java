package dev.kubeone.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import dev.kubeone.model.manifest.ControlPlane;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.StaticWorkers;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.run.RunState;
import dev.kubeone.simulation.ExampleCluster;
import dev.kubeone.testing.Tier;
import dev.kubeone.workflows.contract.Names;
import dev.kubeone.workflows.contract.RunContracts.InstallWorkflow;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.api.enums.v1.EventType;
import io.temporal.api.history.v1.HistoryEvent;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowOptions;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;

/** Workers for real and for simulated hosts on one Temporal server. */
@Execution(CONCURRENT)
@Tag(Tier.NIGHTLY)
class HostKindsIT {

    @Test
    void aCommandForRealHostsWaitsForAWorkerThatReachesThem(@TempDir Path folder) {
        try (var site = new Site(folder, 60)) {
            site.startWorker();
            var real = startReal(site, unreachable("prod"));

            assertThat(site.result(site.start(ExampleCluster.named("demo")), 180)
                            .state())
                    .isEqualTo(RunState.DONE);
            assertThat(events(site, real))
                    .containsExactly(
                            EventType.EVENT_TYPE_WORKFLOW_EXECUTION_STARTED,
                            EventType.EVENT_TYPE_WORKFLOW_TASK_SCHEDULED);

            site.keepWorker();
            site.startWorker(Map.of(
                    "KUBEONE_HOSTS",
                    "real",
                    "KUBEONE_STATE",
                    folder.resolve("real").toString()));
            var refused = site.result(real, 120);
            assertThat(refused.simulated()).isFalse();
            assertThat(refused.state()).isEqualTo(RunState.REFUSED);
            assertThat(refused.steps()).isEmpty();
            assertThat(site.result(site.start(ExampleCluster.named("test")), 180)
                            .simulated())
                    .isTrue();
        }
    }

    /** No sshd listens on local port 1. */
    private static KubeOneCluster unreachable(String name) {
        var manifest = ExampleCluster.named(name);
        var host = manifest.leader().toBuilder()
                .publicAddress("127.0.0.1")
                .privateAddress("127.0.0.1")
                .sshPort(1)
                .build();
        return manifest.withHosts(ControlPlane.of(List.of(host)), new StaticWorkers(List.of()));
    }

    private static WorkflowExecution startReal(Site site, KubeOneCluster manifest) {
        var install = site.client()
                .newWorkflowStub(
                        InstallWorkflow.class,
                        WorkflowOptions.newBuilder()
                                .setWorkflowId(Names.clusterWorkflow(manifest.name()))
                                .setTaskQueue(Names.TASK_QUEUE)
                                .build());
        return WorkflowClient.start(
                install::install,
                new RunRequest(manifest, FileBundle.EMPTY, true, false, "tester@test", RunOptions.NONE));
    }

    private static List<EventType> events(Site site, WorkflowExecution run) {
        return site.client().fetchHistory(run.getWorkflowId(), run.getRunId()).getEvents().stream()
                .map(HistoryEvent::getEventType)
                .toList();
    }
}
