package dev.kubeone.client.command;

import dev.kubeone.client.follow.Screen;
import dev.kubeone.client.run.Decisions;
import dev.kubeone.client.run.Runs;
import dev.kubeone.client.server.Purpose;
import dev.kubeone.client.server.Server;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.messages.Answer;
import dev.kubeone.model.messages.DecisionRequest;
import dev.kubeone.model.messages.LimitRequest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options shared by the commands that control a run. */
final class DecisionOptions extends CommandPart {
    @Mixin
    private ClusterArgument cluster;

    @Mixin
    private OutputOption output;

    @Option(names = "--reason", paramLabel = "TEXT", description = "Reason to record in the run history.")
    private String reason = "";

    /** Terminates the run without involving a worker, and lists the steps that may still be running on hosts. */
    int terminate() {
        if (reason.isBlank()) {
            throw invalid("--now requires --reason, which is the only record of why the run was terminated");
        }
        var name = cluster.name();
        try (var server = connect(Purpose.LOOK)) {
            return terminate(output.screen(), name, server);
        }
    }

    /** @param step "" to let the run select it */
    int send(String verb, String step) {
        return decide(
                run -> run.decide(verb, new DecisionRequest(step, console().who(), reason)));
    }

    int setMaxUnavailable(String limit) {
        return decide(
                run -> run.setMaxUnavailable(new LimitRequest(limit, console().who(), reason)));
    }

    private int decide(Function<Decisions, Answer> decision) {
        var name = cluster.name();
        try (var server = connect(Purpose.LOOK)) {
            var runs = new Runs(server);
            var answer = decision.apply(runs.decisions(runs.find(name, "")));
            return output.answer(answer, List.of(name + ": " + answer.message()));
        }
    }

    private int terminate(Screen screen, String cluster, Server server) {
        var runs = new Runs(server);
        var description = runs.latest(cluster).describe();
        if (!description.state().open()) {
            throw FailureKind.REFUSED_BY_GUARD.error(
                    "terminate the run",
                    cluster,
                    "run " + description.runId() + " has already finished (" + description.stateText() + ")",
                    "");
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
