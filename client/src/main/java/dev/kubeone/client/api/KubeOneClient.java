package dev.kubeone.client.api;

import dev.kubeone.client.backup.BackupKeyFile;
import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.local.ServerDiscovery;
import dev.kubeone.client.run.RunReference;
import dev.kubeone.client.run.Runs;
import dev.kubeone.client.run.Watch;
import dev.kubeone.client.run.WatchView;
import dev.kubeone.client.run.WorkerKeys;
import dev.kubeone.client.server.Purpose;
import dev.kubeone.client.server.Server;
import dev.kubeone.client.server.ServerFlags;
import dev.kubeone.manifests.loading.CredentialCheck;
import dev.kubeone.manifests.loading.ManifestSource;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.run.RunStatus;
import java.util.EnumSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Starts and follows runs with the same server, keys and environment variables as {@code kubeone-client}. Failures are
 * reported as {@link OperatorException}. Closing the client does not stop its runs.
 */
public final class KubeOneClient implements AutoCloseable {
    private final ConsoleContext console;
    private final Server server;

    private KubeOneClient(ConsoleContext console) {
        this.console = console;
        this.server = new ServerDiscovery(console).open(ServerFlags.NONE, Purpose.WORK);
    }

    /** Connects to the configured Temporal server, or starts local mode if there is none. */
    public static KubeOneClient connect() {
        return new KubeOneClient(ConsoleContext.ofProcess());
    }

    /**
     * Starts a run that installs, upgrades or repairs the cluster without waiting for approval, like {@code apply -y}.
     *
     * @throws dev.kubeone.manifests.loading.ManifestRefusedException if the manifest is invalid
     * @throws dev.kubeone.client.run.ClusterHeldException if another run has locked the cluster
     */
    public RunReference apply(ManifestSource source) {
        var loaded = source.loadForRun(console.caller());
        CredentialCheck.requireLongLived(loaded);
        loaded.warnings().forEach(warning -> console.warn(warning));
        var sealed = WorkerKeys.sealed(loaded, "", server, console);
        var options = BackupKeyFile.of(console, "")
                .offeredIn(
                        RunOptions.of(new RunKind.ApplyOptions(EnumSet.allOf(DriftKind.class), false, false)),
                        Stream.of(sealed.manifest()));
        return runs().start(
                        RunKind.APPLY,
                        new RunRequest(sealed.manifest(), sealed.files(), true, false, console.who(), options));
    }

    /** Finds runs, sends decisions to them, and starts other kinds of runs. */
    public Runs runs() {
        return new Runs(server);
    }

    /**
     * Waits until the run finishes or needs an operator, or the thread is interrupted. It keeps waiting while the worker or the
     * server is unavailable. After a run has finished, the next one can start.
     *
     * @param progress receives the status after each poll
     * @throws OperatorException if there is no status to return, for example because the run was terminated
     */
    public RunStatus follow(RunReference reference, Consumer<RunStatus> progress) {
        var run = runs().run(reference);
        var last = new Watch(run, WatchView.of(progress), console.clock(), () -> server.restartDeadWorker(() -> {}))
                .until(status -> status.state().waitsForPerson());
        var status = last.status()
                .orElseThrow(() -> FailureKind.RUNTIME.error(
                        "follow the run",
                        reference.workflowId(),
                        last.silence(),
                        "check the run: kubeone-client status"));
        if (status.state().over()) {
            run.awaitClosed();
        }
        return status;
    }

    @Override
    public void close() {
        server.close();
    }
}
