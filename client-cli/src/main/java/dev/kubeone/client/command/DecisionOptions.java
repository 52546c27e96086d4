package dev.kubeone.client.command;

import dev.kubeone.client.dialogue.DecisionDialogue;
import dev.kubeone.client.dialogue.Screen;
import dev.kubeone.client.run.Runs;
import dev.kubeone.client.server.Purpose;
import dev.kubeone.client.server.Server;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Options shared by the commands that control a run. */
final class DecisionOptions {
    @Mixin
    private ClusterArgument cluster;

    @Mixin
    private OutputOption output;

    @Option(
            names = "--reason",
            defaultValue = "",
            paramLabel = "TEXT",
            description = "Reason to record in the run history.")
    private String reason;

    int terminate(RootCommand root, CommandSpec spec) {
        if (reason.isBlank()) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--now requires --reason, which is the only record of why the run was terminated");
        }
        var name = cluster.name();
        try (var server = root.connect(Purpose.LOOK)) {
            return terminate(output.screen(root), name, server);
        }
    }

    int send(RootCommand root, String verb, String step) {
        var name = cluster.name();
        try (var server = root.connect(Purpose.LOOK)) {
            return new DecisionDialogue(output.screen(root)).run(verb, name, step, reason, server);
        }
    }

    /** Terminates the run without involving a worker, and lists the steps that may still be running on hosts. */
    private int terminate(Screen screen, String cluster, Server server) {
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
        var record = screen.console().who() + ": " + reason;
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
