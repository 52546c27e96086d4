package dev.kubeone.worker.rehearsal;

import com.google.protobuf.Empty;
import com.google.protobuf.util.Durations;
import com.google.protobuf.util.Timestamps;
import dev.kubeone.steps.step.StepTime;
import dev.kubeone.workflows.connection.WorkflowJson;
import dev.kubeone.workflows.contract.RunAttributes;
import io.temporal.api.testservice.v1.SleepRequest;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.serviceclient.OperatorServiceStubs;
import io.temporal.serviceclient.OperatorServiceStubsOptions;
import io.temporal.serviceclient.TestServiceStubs;
import io.temporal.serviceclient.TestServiceStubsOptions;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import io.temporal.testserver.TestServer;
import io.temporal.testserver.TestServer.InProcessTestServer;
import java.time.Duration;
import java.time.Instant;

/**
 * An in-process Temporal server that skips to the next timer whenever no work is running. Steps sleep through the
 * server, so their pauses behave like workflow timers and the pauses of parallel steps overlap.
 */
final class RehearsalServer implements StepTime, AutoCloseable {
    private static final String NAMESPACE = "rehearsal";

    /** In wall-clock time. A step's pause blocks for as long as other steps are working. */
    private static final Duration LONGEST_CALL = Duration.ofMinutes(4);

    private final InProcessTestServer server;
    private final TestServiceStubs time;
    private final WorkflowServiceStubs stubs;
    private final WorkflowClient client;

    private RehearsalServer(InProcessTestServer server) {
        this.server = server;
        this.time = TestServiceStubs.newServiceStubs(TestServiceStubsOptions.newBuilder()
                .setChannel(server.getChannel())
                .setRpcTimeout(LONGEST_CALL)
                .validateAndBuildWithDefaults());
        this.stubs = WorkflowServiceStubs.newServiceStubs(WorkflowServiceStubsOptions.newBuilder()
                .setChannel(server.getChannel())
                .validateAndBuildWithDefaults());
        this.client = WorkflowClient.newInstance(
                stubs,
                WorkflowClientOptions.newBuilder()
                        .setNamespace(NAMESPACE)
                        .setDataConverter(WorkflowJson.dataConverter())
                        .build());
        RunAttributes.register(
                OperatorServiceStubs.newServiceStubs(OperatorServiceStubsOptions.newBuilder()
                        .setChannel(server.getChannel())
                        .validateAndBuildWithDefaults()),
                NAMESPACE);
    }

    /**
     * Starts a server with time skipping locked by the caller, so that time does not advance while a run waits for the
     * caller's decision.
     *
     * @param startsAtMs the server's initial time, in epoch milliseconds
     */
    static RehearsalServer startingAt(long startsAtMs) {
        return new RehearsalServer(TestServer.createServer(true, startsAtMs));
    }

    WorkflowClient client() {
        return client;
    }

    @Override
    public Instant now() {
        return Instant.ofEpochMilli(nowMs());
    }

    @Override
    public long nanos() {
        return Duration.ofMillis(nowMs()).toNanos();
    }

    private long nowMs() {
        return Timestamps.toMillis(
                time.blockingStub().getCurrentTime(Empty.getDefaultInstance()).getTime());
    }

    /**
     * Called by activities and by the owner of this server. They block time skipping while they work, and unblock it
     * for the pause.
     */
    @Override
    public void pause(Duration length) {
        time.blockingStub()
                .unlockTimeSkippingWithSleep(SleepRequest.newBuilder()
                        .setDuration(Durations.fromNanos(length.toNanos()))
                        .build());
    }

    @Override
    public Duration pollInterval() {
        return Duration.ofSeconds(1);
    }

    @Override
    public void close() {
        time.shutdownNow();
        stubs.shutdownNow();
        server.close();
    }
}
