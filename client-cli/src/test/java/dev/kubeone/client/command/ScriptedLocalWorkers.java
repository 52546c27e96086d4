package dev.kubeone.client.command;

import dev.kubeone.client.server.Server;
import io.temporal.api.common.v1.WorkflowExecution;
import java.util.function.Supplier;

/** Presents the scripted cluster's worker as that of local mode. */
record ScriptedLocalWorkers(ScriptedCluster cluster) implements Server.LocalWorkers {

    @Override
    public void restartIfDead(Runnable beforePrinting) {
        // It runs in the test's process.
    }

    @Override
    public <T> T restartingWhile(Supplier<T> waiting) {
        return waiting.get();
    }

    @Override
    public String publicKeyset() {
        return cluster.key.publicKeyset();
    }

    @Override
    public void requireOwn(WorkflowExecution request) {
        // No other process can reach the test's server.
    }
}
