package dev.kubeone.workflows.orchestration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.workflows.connection.WorkflowJson;
import dev.kubeone.workflows.contract.Names;
import dev.kubeone.workflows.contract.RunContracts.InstallWorkflow;
import dev.kubeone.workflows.orchestration.QueryWorkflows.CertificatesWorkflowImpl;
import dev.kubeone.workflows.orchestration.QueryWorkflows.KubeconfigWorkflowImpl;
import dev.kubeone.workflows.orchestration.QueryWorkflows.WorkerKeyWorkflowImpl;
import dev.kubeone.workflows.orchestration.RunWorkflows.ApplyWorkflowImpl;
import dev.kubeone.workflows.orchestration.RunWorkflows.InstallWorkflowImpl;
import dev.kubeone.workflows.orchestration.RunWorkflows.PatchWorkflowImpl;
import dev.kubeone.workflows.orchestration.RunWorkflows.RebootWorkflowImpl;
import dev.kubeone.workflows.orchestration.RunWorkflows.ReconcileWorkflowImpl;
import dev.kubeone.workflows.orchestration.RunWorkflows.RecoverWorkflowImpl;
import dev.kubeone.workflows.orchestration.RunWorkflows.ResetWorkflowImpl;
import dev.kubeone.workflows.orchestration.RunWorkflows.RotateWorkflowImpl;
import dev.kubeone.workflows.orchestration.RunWorkflows.UpgradeWorkflowImpl;
import dev.kubeone.workflows.trust.RequestCheck;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.common.WorkflowExecutionHistory;
import io.temporal.testing.TestEnvironmentOptions;
import io.temporal.testing.TestWorkflowEnvironment;
import io.temporal.testing.WorkflowReplayer;
import io.temporal.worker.WorkerFactoryOptions;
import io.temporal.worker.WorkerOptions;
import io.temporal.workflow.Workflow;
import io.temporal.workflow.WorkflowInit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Replays every history in {@code src/test/resources/histories} to verify that runs started by earlier versions can
 * continue in this one. Use {@link HistoryExport} to add a history.
 */
class ReplayTest {
    private static final Path HISTORIES = Path.of("src", "test", "resources", "histories");

    @TestFactory
    Stream<DynamicTest> replays() throws IOException {
        return each(file -> true, json -> replay(json, InstallWorkflowImpl.class));
    }

    @TestFactory
    Stream<DynamicTest> aWorkflowThatWasChangedIsFound() throws IOException {
        return each(
                ReplayTest::anInstall,
                json -> assertThatThrownBy(() -> replay(json, PausingFirst.class))
                        .hasStackTraceContaining("NonDeterministic"));
    }

    @TestFactory
    Stream<DynamicTest> aHistoryOfOtherActivitiesIsFound() throws IOException {
        return each(
                ReplayTest::observesItsWorker,
                json -> assertThatThrownBy(() ->
                                replay(json.replace("\"ObserveWorker\"", "\"ObserveSky\""), InstallWorkflowImpl.class))
                        .hasStackTraceContaining("NonDeterministic"));
    }

    private static boolean anInstall(Path file) {
        return WorkflowExecutionHistory.fromJson(read(file))
                .getHistory()
                .getEvents(0)
                .getWorkflowExecutionStartedEventAttributes()
                .getWorkflowType()
                .getName()
                .equals(Names.workflowType(RunKind.INSTALL));
    }

    private static boolean observesItsWorker(Path file) {
        return read(file).contains("\"ObserveWorker\"");
    }

    private static Stream<DynamicTest> each(Predicate<Path> which, Check check) throws IOException {
        try (var files = Files.list(HISTORIES)) {
            List<Path> histories = files.filter(file -> file.toString().endsWith(".json"))
                    .filter(which)
                    .sorted()
                    .toList();
            assertThat(histories).as("stored histories").isNotEmpty();
            return histories.stream()
                    .map(file -> DynamicTest.dynamicTest(file.getFileName().toString(), () -> check.check(read(file))));
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static void replay(String json, Class<?> install) throws Exception {
        var options = TestEnvironmentOptions.newBuilder()
                .setWorkflowClientOptions(WorkflowClientOptions.newBuilder()
                        .setDataConverter(WorkflowJson.dataConverter())
                        .build())
                // Use the worker's interceptor, because signed decisions leave a marker in the history.
                .setWorkerFactoryOptions(WorkerFactoryOptions.newBuilder()
                        .setWorkerInterceptors(RequestCheck.none())
                        .build())
                .build();
        try (var environment = TestWorkflowEnvironment.newInstance(options)) {
            // The first history loads the SDK classes, which takes over a second on a busy machine.
            var patient = WorkerOptions.newBuilder()
                    .setDefaultDeadlockDetectionTimeout(30_000)
                    .build();
            var worker = environment.newWorker("replay", patient);
            worker.registerWorkflowImplementationTypes(
                    install,
                    UpgradeWorkflowImpl.class,
                    ResetWorkflowImpl.class,
                    ReconcileWorkflowImpl.class,
                    ApplyWorkflowImpl.class,
                    RecoverWorkflowImpl.class,
                    RotateWorkflowImpl.class,
                    PatchWorkflowImpl.class,
                    RebootWorkflowImpl.class,
                    CertificatesWorkflowImpl.class,
                    ScheduledBackupWorkflowImpl.class,
                    ScheduledReconcileWorkflowImpl.class,
                    FleetWorkflowImpl.class,
                    NoticeWorkflowImpl.class,
                    KubeconfigWorkflowImpl.class,
                    WorkerKeyWorkflowImpl.class);
            WorkflowReplayer.replayWorkflowExecution(WorkflowExecutionHistory.fromJson(json), worker);
        }
    }

    private interface Check {
        void check(String json) throws Exception;
    }

    /** An install with a change that breaks in-flight runs: a timer before the first observation. */
    public static final class PausingFirst extends ClusterRunWorkflow implements InstallWorkflow {
        @WorkflowInit
        public PausingFirst(RunRequest request) {
            super(RunKind.INSTALL, request);
        }

        @Override
        public RunStatus install(RunRequest request) {
            Workflow.sleep(Duration.ofSeconds(1));
            return run();
        }
    }
}
