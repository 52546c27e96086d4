package dev.kubeone.client.run;

import dev.kubeone.client.server.Server;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.KubeconfigAnswer;
import dev.kubeone.model.messages.KubeconfigRequest;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.sealing.RecipientKey;
import dev.kubeone.workflows.contract.Names;
import dev.kubeone.workflows.trust.WorkflowTypes;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.api.workflowservice.v1.GetWorkflowExecutionHistoryRequest;

/** Fetches admin kubeconfigs, encrypted with a key that exists only in this process. */
public final class Kubeconfigs {

    private final Server server;

    public Kubeconfigs(Server server) {
        this.server = server;
    }

    /** Returns the manifest of the cluster's latest run. */
    public KubeOneCluster manifestOf(String cluster) {
        return requestOf(cluster).manifest();
    }

    /** Returns the request that started the cluster's latest run. */
    public RunRequest requestOf(String cluster) {
        var client = server.client();
        new Runs(server).latest(cluster).describe();
        var history = client.getWorkflowServiceStubs()
                .blockingStub()
                .getWorkflowExecutionHistory(GetWorkflowExecutionHistoryRequest.newBuilder()
                        .setNamespace(client.getOptions().getNamespace())
                        .setExecution(WorkflowExecution.newBuilder().setWorkflowId(Names.clusterWorkflow(cluster)))
                        .setMaximumPageSize(1)
                        .build());
        var input = history.getHistory()
                .getEvents(0)
                .getWorkflowExecutionStartedEventAttributes()
                .getInput();
        return client.getOptions()
                .getDataConverter()
                .fromPayload(input.getPayloads(0), RunRequest.class, RunRequest.class);
    }

    /** Returns the kubeconfig. The plaintext is available only in this process. */
    public byte[] fetch(KubeOneCluster manifest) {
        var key = RecipientKey.generate();
        var request = new KubeconfigRequest(manifest, key.publicKeyset());
        var answer = WorkerRequest.start(
                        server, WorkflowTypes.KUBECONFIG, "fetch the kubeconfig", manifest.name(), request)
                .result(KubeconfigAnswer.class);
        return key.opener().open(answer.sealed(), manifest.name());
    }
}
