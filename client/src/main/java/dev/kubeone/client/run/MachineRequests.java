package dev.kubeone.client.run;

import dev.kubeone.client.server.Server;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.MachinesAnswer;
import dev.kubeone.model.messages.MachinesRequest;
import dev.kubeone.model.messages.MachinesRequest.Change;
import dev.kubeone.workflows.trust.WorkflowTypes;
import io.temporal.client.WorkflowExecutionAlreadyStarted;
import java.util.Locale;
import java.util.function.BiFunction;

/**
 * Lists the machines of a cluster and modifies MachineDeployments through a worker.
 *
 * @param login adds what the stored manifest lacks to log in, such as a typed sudo password
 */
public record MachineRequests(Server server, BiFunction<KubeOneCluster, Server, KubeOneCluster> login) {
    /** @param name the MachineDeployment to modify, or "" */
    public MachinesAnswer ask(String cluster, Change change, String name, int replicas) {
        var manifest = login.apply(new Kubeconfigs(server).manifestOf(cluster), server);
        var what = change == Change.NONE
                ? "list machines"
                : change.name().toLowerCase(Locale.ROOT) + " MachineDeployment " + name;
        return start(what, cluster, new MachinesRequest(manifest, change, name, replicas))
                .result(MachinesAnswer.class);
    }

    /** Changes to one cluster take turns, so a script can start several at once. Each takes seconds, or expires. */
    private WorkerRequest start(String what, String cluster, MachinesRequest request) {
        while (true) {
            try {
                return WorkerRequest.start(server, WorkflowTypes.MACHINES, what, cluster, request);
            } catch (OperatorException refused) {
                if (!(refused.getCause() instanceof WorkflowExecutionAlreadyStarted earlier)) {
                    throw refused;
                }
                // Its own client reports how it ended.
                server.await(server.client()
                        .newUntypedWorkflowStub(earlier.getExecution().getWorkflowId())
                        .getResultAsync(MachinesAnswer.class)
                        .handle((answer, failure) -> true)::join);
            }
        }
    }
}
