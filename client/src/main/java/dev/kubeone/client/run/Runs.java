package dev.kubeone.client.run;

import static io.temporal.api.enums.v1.WorkflowIdConflictPolicy.WORKFLOW_ID_CONFLICT_POLICY_FAIL;
import static io.temporal.api.enums.v1.WorkflowIdReusePolicy.WORKFLOW_ID_REUSE_POLICY_ALLOW_DUPLICATE;

import dev.kubeone.client.server.Server;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.workflows.contract.Names;
import dev.kubeone.workflows.contract.RunAttributes;
import dev.kubeone.workflows.contract.RunSummary;
import dev.kubeone.workflows.contract.StartCommand;
import dev.kubeone.workflows.history.RunListing;
import dev.kubeone.workflows.lock.RunExclusion;
import dev.kubeone.workflows.trust.WorkflowTypes;
import io.grpc.StatusRuntimeException;
import io.temporal.api.enums.v1.WorkflowExecutionStatus;
import io.temporal.client.WorkflowExecutionAlreadyStarted;
import io.temporal.client.WorkflowExecutionMetadata;
import io.temporal.client.WorkflowNotFoundException;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import io.temporal.client.WorkflowTargetOptions;
import io.temporal.serviceclient.OperatorServiceStubs;
import io.temporal.serviceclient.OperatorServiceStubsOptions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Starts and looks up runs.
 *
 * @param command is recorded with the runs that it starts
 */
public record Runs(Server server, StartCommand command) {
    /** Enough runs to compute medians, but few enough to read interactively. */
    private static final int MOST_EARLIER = 8;

    public Runs(Server server) {
        this(server, StartCommand.UNKNOWN);
    }

    /**
     * Starts a run that locks the cluster. A {@code planOnly} run takes no lock.
     *
     * @throws ClusterHeldException if the cluster is locked by another run
     */
    public RunReference start(RunKind kind, RunRequest request) {
        var cluster = request.manifest().name();
        var id = WorkflowTypes.of(kind).newId(cluster, request);
        if (!request.planOnly()) {
            requireNoDefragmentation(kind, cluster);
        }
        try {
            return startWithAttributes(kind, id, request);
        } catch (WorkflowExecutionAlreadyStarted held) {
            throw new ClusterHeldException(cluster, held);
        }
    }

    /** The worker would only make the run wait. */
    private void requireNoDefragmentation(RunKind kind, String cluster) {
        if (RunExclusion.defragments(server.client(), cluster)) {
            throw FailureKind.HELD_BY_ANOTHER_RUN.error(
                    kind.verb(), cluster, "etcd is being defragmented", "retry when that has finished");
        }
    }

    private RunReference startWithAttributes(RunKind kind, String id, RunRequest request) {
        registerOnTestServer();
        return SearchColumns.start(
                options(kind, id, request),
                RunAttributes.atStart(kind, request.manifest()),
                options -> start(kind, request, options));
    }

    // Register the attributes first: the test server keeps the ID of a rejected start, so a retry would conflict with a
    // run that does not exist.
    private void registerOnTestServer() {
        if (!server.complete()) {
            var client = server.client();
            var operator = OperatorServiceStubs.newServiceStubs(OperatorServiceStubsOptions.newBuilder()
                    .setChannel(client.getWorkflowServiceStubs().getRawChannel())
                    .validateAndBuildWithDefaults());
            RunAttributes.register(operator, client.getOptions().getNamespace());
        }
    }

    private RunReference start(RunKind kind, RunRequest request, WorkflowOptions options) {
        var execution = server.client()
                .newUntypedWorkflowStub(Names.workflowType(kind), options)
                .start(request);
        return new RunReference(execution.getWorkflowId(), execution.getRunId());
    }

    /** @param reference of a run that this client has started, listed or {@linkplain #find found} */
    public TemporalRun run(RunReference reference) {
        return new TemporalRun(server.client(), stub(reference));
    }

    /** Returns the cluster's latest finished runs, for estimates. Empty if the server cannot list runs or does not respond. */
    public List<RunStatus> earlier(String cluster) {
        if (!server.complete()) {
            return List.of();
        }
        try {
            return new RunCatalogue(server)
                    .runsOf(cluster)
                    .filter(run -> !run.state().open())
                    .limit(MOST_EARLIER)
                    .flatMap(run -> run(run.reference()).result().stream())
                    .toList();
        } catch (StatusRuntimeException unanswered) {
            return List.of();
        }
    }

    /** Returns the latest run of the cluster, in any state. */
    public TemporalRun latest(String cluster) {
        return run(find(cluster, ""));
    }

    /**
     * Finds a run by the name of its cluster. The result has a run ID, so that it never refers to a later run.
     *
     * @param runId Temporal's ID, the short one that a run prints, or "" for the latest run
     * @throws OperatorException of kind USAGE if it does not exist, or is for the other kind of hosts
     */
    public RunReference find(String cluster, String runId) {
        try {
            var execution = describe(cluster, fullId(cluster, runId)).getExecution();
            return new RunReference(execution.getWorkflowId(), execution.getRunId());
        } catch (WorkflowNotFoundException cause) {
            throw TemporalRun.noSuchRun(cause);
        }
    }

    /** A run prints the end of its first execution's ID. The server may not list the latest run yet. */
    private String fullId(String cluster, String runId) {
        if (runId.isEmpty() || runId.matches("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}")) {
            return runId;
        }
        var listed = server.complete()
                ? RunListing.of(server.client(), RunListing.ofCluster(cluster))
                : Stream.<WorkflowExecutionMetadata>empty();
        return Stream.concat(describeLatest(cluster).stream(), listed)
                .map(run -> run.getExecution().getRunId())
                .filter(id -> id.endsWith("-" + runId))
                .findFirst()
                .orElseThrow(() -> FailureKind.USAGE.error(
                        "find the run",
                        cluster,
                        "it has no run with the ID \"" + runId + "\"",
                        "list its runs: kubeone-client history " + cluster));
    }

    /** Returns empty if the cluster has no run. */
    Optional<WorkflowExecutionMetadata> describeLatest(String cluster) {
        try {
            return Optional.of(describe(cluster, ""));
        } catch (WorkflowNotFoundException none) {
            return Optional.empty();
        }
    }

    private WorkflowExecutionMetadata describe(String cluster, String runId) {
        var run = stub(new RunReference(Names.clusterWorkflow(cluster), runId)).describe();
        server.requireSameHosts(runId.isEmpty() ? "latest run" : "run", cluster, run.getTaskQueue());
        return run;
    }

    /** Returns the run that currently locks the cluster. Real and simulated clusters of one name share the lock. */
    public Optional<RunDescription> atWork(String cluster) {
        try {
            return Optional.of(RunDescription.of(stub(new RunReference(Names.clusterWorkflow(cluster), ""))
                            .describe()))
                    .filter(run -> run.state().open());
        } catch (WorkflowNotFoundException none) {
            return Optional.empty();
        }
    }

    /** Returns the site of the cluster's latest run, or "" if it has no site or no run. */
    public String siteOf(String cluster) {
        return describeLatest(cluster)
                .map(run -> Names.siteOf(run.getTaskQueue()))
                .orElse("");
    }

    /** Returns the command of the cluster's latest run, unless that has failed or the server no longer has it. */
    public Optional<StartCommand> commandOf(String cluster) {
        return describeLatest(cluster)
                .filter(run -> run.getStatus() != WorkflowExecutionStatus.WORKFLOW_EXECUTION_STATUS_FAILED)
                .map(any -> latest(cluster).command());
    }

    public Decisions decisions(RunReference reference) {
        return new Decisions(run -> stub(new RunReference(reference.workflowId(), run)), run(reference));
    }

    private WorkflowStub stub(RunReference reference) {
        var target = WorkflowTargetOptions.newBuilder().setWorkflowId(reference.workflowId());
        if (!reference.runId().isEmpty()) {
            target.setRunId(reference.runId());
        }
        return server.client().newUntypedWorkflowStub(target.build(), Optional.empty());
    }

    private WorkflowOptions options(RunKind kind, String id, RunRequest request) {
        var summary = RunSummary.line(kind, request);
        return WorkflowOptions.newBuilder()
                .setWorkflowId(id)
                .setTaskQueue(server.at(request.manifest().site()).taskQueue())
                .setWorkflowTaskTimeout(Names.WORKFLOW_TASK_TIMEOUT)
                .setWorkflowIdConflictPolicy(WORKFLOW_ID_CONFLICT_POLICY_FAIL)
                .setWorkflowIdReusePolicy(WORKFLOW_ID_REUSE_POLICY_ALLOW_DUPLICATE)
                .setStaticSummary(summary)
                .setStaticDetails(RunSummary.details(request))
                .setMemo(memo(kind, request, summary))
                .build();
    }

    private Map<String, Object> memo(RunKind kind, RunRequest request, String summary) {
        var memo = new TreeMap<>(RunAttributes.memo(kind, request.manifest(), request.requestedBy()));
        memo.put(RunDescription.SUMMARY, summary);
        memo.put(StartCommand.MEMO, command);
        return memo;
    }
}
