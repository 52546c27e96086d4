package dev.kubeone.client.dialogue;

import dev.kubeone.client.run.Runs;
import dev.kubeone.client.server.Server;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import java.util.ArrayList;
import java.util.LinkedHashMap;

/** Terminates a stuck run on the server, without involving a worker. */
public final class TerminateDialogue {
    private final Screen screen;

    public TerminateDialogue(Screen screen) {
        this.screen = screen;
    }

    /** Terminates the run and lists the steps that may still be running on hosts. */
    public int run(String cluster, String reason, Server server) {
        var runs = new Runs(server);
        var description = runs.latest(cluster).describe();
        if (!description.state().open()) {
            throw new OperatorException(new Failure(
                    FailureKind.REFUSED_BY_GUARD,
                    "terminate the run",
                    cluster,
                    "run " + description.runId() + " has already finished (" + description.stateText() + ")",
                    ""));
        }
        var run = runs.run(description.reference());
        var running = run.runningSteps();
        var record = screen.around().who() + ": " + reason;
        run.terminate(record);

        var document = new LinkedHashMap<String, Object>();
        document.put("cluster", cluster);
        document.put("runId", description.runId());
        document.put("reason", record);
        document.put("running", running);
        var lines = new ArrayList<String>();
        lines.add(cluster + ": run " + description.runId() + " was terminated (" + record + ")");
        lines.add(
                running.isEmpty()
                        ? "  no step was running"
                        : "  steps that may still be running on their hosts: " + String.join(", ", running));
        lines.add("  drained nodes remain cordoned; the next run starts from the observed state");
        screen.answer(document, lines);
        return 0;
    }
}
