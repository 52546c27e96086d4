package dev.kubeone.workflows.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.model.backup.Backup;
import dev.kubeone.model.backup.BackupAnswer;
import dev.kubeone.model.backup.BackupRequest;
import dev.kubeone.model.backup.BackupRequest.Action;
import dev.kubeone.model.backup.ScheduledBackup;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.workflows.contract.BackupActivities;
import dev.kubeone.workflows.contract.QueryContracts;
import dev.kubeone.workflows.orchestration.QueryWorkflows.BackupWorkflowImpl;
import io.temporal.activity.Activity;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import io.temporal.testing.TestEnvironmentOptions;
import io.temporal.testing.TestWorkflowEnvironment;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TransferTest {

    private final TestWorkflowEnvironment temporal = TestWorkflowEnvironment.newInstance(
            TestEnvironmentOptions.newBuilder().setUseTimeskipping(false).build());

    @AfterEach
    void stop() {
        temporal.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 512_000, 1_500_000})
    void aFileTravelsFromTheWorkerWithoutEnteringTheHistory(int size) throws IOException {
        var file = random(size);
        var workflow = start(mailbox -> send(mailbox, file));

        assertThat(new Receiver(mailbox(workflow.getExecution())).readAllBytes())
                .isEqualTo(file);
        workflow.getResult(BackupAnswer.class);
        assertThat(temporal.getWorkflowClient()
                        .fetchHistory("transfer")
                        .getHistory()
                        .getSerializedSize())
                .isLessThan(10_000);
    }

    @Test
    void aFileTravelsToTheWorker() {
        var file = random(1_500_000);
        var received = new CountDownLatch(1);
        var workflow = start(mailbox -> {
            assertThat(new Receiver(mailbox).readAllBytes()).isEqualTo(file);
            received.await();
        });

        send(mailbox(workflow.getExecution()), file);
        received.countDown();

        assertThat(workflow.getResult(BackupAnswer.class).detail()).isEqualTo("done");
    }

    @Test
    void aWorkerThatFailsMidwayIsNotMistakenForTheEndOfTheFile() {
        var workflow = start(mailbox -> {
            new Sender(mailbox).write(random(1_500_000));
            throw new IOException("the store failed");
        });

        assertThatThrownBy(new Receiver(mailbox(workflow.getExecution()))::readAllBytes)
                .isInstanceOf(Mailbox.ClosedException.class);
    }

    @Test
    void aSilentWorkerIsReported() {
        var workflow = start(mailbox -> new CountDownLatch(1).await());

        assertThatThrownBy(new Receiver(mailbox(workflow.getExecution()), Duration.ofSeconds(1))::read)
                .isInstanceOf(OperatorException.class)
                .hasMessageContaining("no response from the peer");
    }

    private WorkflowStub start(WorkerSide side) {
        var worker = temporal.newWorker("queue");
        worker.registerWorkflowImplementationTypes(BackupWorkflowImpl.class);
        worker.registerActivitiesImplementations(new Activities(side));
        temporal.start();
        var options = WorkflowOptions.newBuilder()
                .setWorkflowId("transfer")
                .setTaskQueue("queue")
                .build();
        var workflow = WorkflowStub.fromTyped(
                temporal.getWorkflowClient().newWorkflowStub(QueryContracts.BackupWorkflow.class, options));
        workflow.start(BackupRequest.of(Action.DOWNLOAD, "demo", "b", List.of()));
        return workflow;
    }

    private Mailbox mailbox(WorkflowExecution execution) {
        return new Mailbox(
                temporal.getWorkflowClient(), execution, "the peer", pause -> LockSupport.parkNanos(pause.toNanos()));
    }

    private static void send(Mailbox mailbox, byte[] file) {
        var sender = new Sender(mailbox);
        sender.write(file, 0, file.length);
        sender.finish();
    }

    private static byte[] random(int size) {
        var bytes = new byte[size];
        new Random(size).nextBytes(bytes);
        return bytes;
    }

    private interface WorkerSide {
        void run(Mailbox mailbox) throws IOException, InterruptedException;
    }

    private final class Activities implements BackupActivities {

        private final WorkerSide side;

        Activities(WorkerSide side) {
            this.side = side;
        }

        @Override
        public BackupAnswer handleBackupRequest(BackupRequest request) {
            var info = Activity.getExecutionContext().getInfo();
            try {
                side.run(mailbox(WorkflowExecution.newBuilder()
                        .setWorkflowId(info.getWorkflowId())
                        .setRunId(info.getWorkflowRunId())
                        .build()));
            } catch (IOException | InterruptedException e) {
                throw Activity.wrap(e);
            }
            return new BackupAnswer(List.of(), List.of(), "done", "");
        }

        @Override
        public Backup takeScheduledBackup(ScheduledBackup request) {
            throw new UnsupportedOperationException();
        }

        @Override
        public List<String> deleteExpiredBackups(ScheduledBackup request, Backup taken) {
            throw new UnsupportedOperationException();
        }
    }
}
