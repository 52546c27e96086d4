package dev.kubeone.workflows.trust;

import dev.kubeone.model.messages.ScheduledRequest;
import dev.kubeone.workflows.contract.Names;
import io.temporal.api.common.v1.Payloads;
import io.temporal.client.WorkflowUpdateHandle;
import io.temporal.common.converter.DataConverter;
import io.temporal.common.interceptors.Header;
import io.temporal.common.interceptors.WorkflowClientCallsInterceptor;
import io.temporal.common.interceptors.WorkflowClientCallsInterceptorBase;
import io.temporal.common.interceptors.WorkflowClientInterceptorBase;
import java.time.Clock;
import java.util.Map;
import java.util.UUID;

/** Signs every workflow start and decision of a client, and adds the signature to the request header. */
public final class SigningClient extends WorkflowClientInterceptorBase {
    private final Signer signer;
    private final DataConverter converter;
    private final Clock clock;

    /** @param converter the client's converter, because the signature covers the bytes that the client sends */
    public SigningClient(Signer signer, DataConverter converter, Clock clock) {
        this.signer = signer;
        this.converter = converter;
        this.clock = clock;
    }

    /**
     * Returns the header for a schedule's firings. It is valid only for this schedule and input, and does not expire.
     *
     * @param id the schedule ID, which is the prefix of its firings' IDs
     * @param input the request as the schedule stores it, possibly encoded by another release
     */
    public io.temporal.api.common.v1.Header schedule(String id, ScheduledRequest request, Payloads input) {
        return scheduleHeader(id, RunTypes.SCHEDULED, WorkflowTypes.SCHEDULED_RECONCILE.roleOf(request), input);
    }

    /** Like {@link #schedule}, for a cluster's backup schedule. */
    public io.temporal.api.common.v1.Header backupSchedule(String cluster, Payloads input) {
        return scheduleHeader(
                Names.backupSchedule(cluster), ScheduleProofs.BACKUP_TYPE, ScheduleProofs.BACKUP_ROLE, input);
    }

    private io.temporal.api.common.v1.Header scheduleHeader(String id, String type, Role role, Payloads input) {
        var statement = statement(
                Statement.SCHEDULE,
                id,
                type,
                "",
                InputDigest.of(input),
                UUID.randomUUID().toString());
        return io.temporal.api.common.v1.Header.newBuilder()
                .putAllFields(Proof.of(statement, role, signer).into(Map.of()))
                .build();
    }

    @Override
    public WorkflowClientCallsInterceptor workflowClientCallsInterceptor(WorkflowClientCallsInterceptor next) {
        return new Calls(next);
    }

    private Statement statement(String request, String workflow, String name, String run, String input, String nonce) {
        return new Statement(request, workflow, name, run, input, nonce, clock.millis(), signer.who());
    }

    private String digest(Object... input) {
        return InputDigest.of(converter.toPayloads(input).orElse(Payloads.getDefaultInstance()));
    }

    private final class Calls extends WorkflowClientCallsInterceptorBase {
        Calls(WorkflowClientCallsInterceptor next) {
            super(next);
        }

        @Override
        public WorkflowStartOutput start(WorkflowStartInput input) {
            var arguments = input.getArguments();
            var statement = statement(
                    Statement.START,
                    input.getWorkflowId(),
                    input.getWorkflowType(),
                    "",
                    digest(arguments),
                    UUID.randomUUID().toString());
            var role = WorkflowTypes.named(input.getWorkflowType())
                    .orElseThrow(() ->
                            new IllegalArgumentException(input.getWorkflowType() + " is not declared in WorkflowTypes"))
                    .roleOf(arguments.length == 0 ? null : arguments[0]);
            return super.start(new WorkflowStartInput(
                    input.getWorkflowId(),
                    input.getWorkflowType(),
                    signed(input.getHeader(), statement, role),
                    arguments,
                    input.getOptions()));
        }

        @Override
        public <R> WorkflowUpdateHandle<R> startUpdate(StartUpdateInput<R> input) {
            var execution = input.getWorkflowExecution();
            var statement = statement(
                    Statement.DECISION,
                    execution.getWorkflowId(),
                    input.getUpdateName(),
                    execution.getRunId(),
                    Proof.json(input.getArguments()[0]),
                    input.getUpdateId());
            return super.startUpdate(new StartUpdateInput<>(
                    execution,
                    input.getWorkflowType(),
                    input.getUpdateName(),
                    signed(input.getHeader(), statement, Roles.toDecide(input.getUpdateName())),
                    input.getUpdateId(),
                    input.getArguments(),
                    input.getResultClass(),
                    input.getResultType(),
                    input.getFirstExecutionRunId(),
                    input.getWaitPolicy()));
        }

        private Header signed(Header header, Statement statement, Role role) {
            return new Header(Proof.of(statement, role, signer).into(header.getValues()));
        }
    }
}
