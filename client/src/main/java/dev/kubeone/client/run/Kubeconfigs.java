package dev.kubeone.client.run;

import dev.kubeone.client.console.Pause;
import dev.kubeone.client.server.Server;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.KubeconfigAnswer;
import dev.kubeone.model.messages.KubeconfigRequest;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.sealing.RecipientKey;
import dev.kubeone.workflows.contract.Names;
import dev.kubeone.workflows.history.EarlierManifests;
import dev.kubeone.workflows.trust.RunStart;
import dev.kubeone.workflows.trust.WorkflowTypes;
import java.time.Duration;

/** Fetches admin kubeconfigs, encrypted with a key that exists only in this process. */
public final class Kubeconfigs {

    private static final int MOST_POLLS = 30;

    private final Server server;

    public Kubeconfigs(Server server) {
        this.server = server;
    }

    /** Returns the manifest of the cluster's latest run, {@linkplain #reaching reaching} the cluster. */
    public KubeOneCluster manifestOf(String cluster) {
        return reaching(requestOf(cluster).manifest());
    }

    /** Adds the control planes on which the cluster last ran, if the manifest has none of them. */
    public KubeOneCluster reaching(KubeOneCluster manifest) {
        return new EarlierManifests(server.client(), server.at(manifest.site()).taskQueue()).reaching(manifest);
    }

    /**
     * Returns the request that started the cluster's latest run. Any client can start a run under a cluster's name, so its hosts
     * and secret references are used only if a worker has accepted it.
     */
    public RunRequest requestOf(String cluster) {
        var workflow = Names.clusterWorkflow(cluster);
        for (var polls = 1; ; polls++) {
            var run = new Runs(server).latest(cluster).describe();
            var start = RunStart.read(server.client(), workflow, run.runId());
            if (accepted(workflow, run.runId())
                    || (start.continued() && accepted(workflow, start.event().getContinuedExecutionRunId()))) {
                return start.input(RunRequest.class);
            }
            if (!run.state().open() || polls == MOST_POLLS) {
                throw new OperatorException(
                        run.state().open() ? FailureKind.HOST_UNREACHABLE : FailureKind.USAGE,
                        "use the manifest of the latest run",
                        cluster,
                        "no worker has accepted that run",
                        run.state().open()
                                ? "check that a worker is running, then try again"
                                : "pass the manifest with -m FILE if the command has that flag, or run kubeone-client apply first");
            }
            // A schedule may have started the run a moment ago.
            Pause.of(Duration.ofSeconds(1));
        }
    }

    private boolean accepted(String workflow, String run) {
        return RunStart.accepted(server.client(), workflow, run);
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
