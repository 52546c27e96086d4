package dev.kubeone.client.run;

import dev.kubeone.client.server.Server;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.MachinesAnswer;
import dev.kubeone.model.messages.MachinesRequest;
import dev.kubeone.model.messages.MachinesRequest.Change;
import dev.kubeone.workflows.contract.MachinesWorkflow;
import dev.kubeone.workflows.contract.Names;
import io.temporal.client.WorkflowFailedException;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import java.time.Duration;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Lists the machines of a cluster and modifies MachineDeployments through a worker. */
public final class MachineRequests {
    private static final Duration LONGEST = Duration.ofMinutes(2);

    private final Server server;

    public MachineRequests(Server server) {
        this.server = server;
    }

    /** @param name the MachineDeployment to modify, or "" */
    public MachinesAnswer ask(String cluster, Change change, String name, int replicas) {
        var manifest = new Kubeconfigs(server).manifestOf(cluster);
        var workflow = server.client().newWorkflowStub(MachinesWorkflow.class, options(cluster, change, name));
        var untyped = WorkflowStub.fromTyped(workflow);
        untyped.start(new MachinesRequest(manifest, change, name, replicas));
        try {
            return untyped.getResult(LONGEST.toSeconds(), TimeUnit.SECONDS, MachinesAnswer.class);
        } catch (WorkflowFailedException cause) {
            throw TemporalFailures.explain("list machines", cluster, cause);
        } catch (TimeoutException cause) {
            throw new OperatorException(
                    new Failure(
                            FailureKind.HOST_UNREACHABLE,
                            "list machines",
                            cluster,
                            "no worker responded within " + LONGEST.toSeconds() + " s",
                            "check that a worker is running: kubeone-client local status"),
                    cause);
        }
    }

    private WorkflowOptions options(String cluster, Change change, String name) {
        var what = change == Change.NONE
                ? "List the machines of " + cluster
                : cluster + ": " + change.name().toLowerCase(Locale.ROOT) + " MachineDeployment " + name;
        return WorkflowOptions.newBuilder()
                .setWorkflowId(Names.machinesWorkflow(cluster, UUID.randomUUID().toString()))
                .setTaskQueue(server.taskQueue())
                .setWorkflowExecutionTimeout(LONGEST)
                .setStaticSummary(what)
                .build();
    }
}
