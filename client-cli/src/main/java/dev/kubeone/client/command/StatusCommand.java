package dev.kubeone.client.command;

import dev.kubeone.client.follow.ExitCodes;
import dev.kubeone.client.follow.RunDocument;
import dev.kubeone.client.follow.Screen;
import dev.kubeone.client.run.RunCatalogue;
import dev.kubeone.client.run.RunDescription;
import dev.kubeone.client.run.RunSnapshot;
import dev.kubeone.client.run.Runs;
import dev.kubeone.client.run.TemporalRun;
import dev.kubeone.client.run.WorkerRequest;
import dev.kubeone.client.server.Purpose;
import dev.kubeone.client.server.Server;
import dev.kubeone.client.text.Durations;
import dev.kubeone.client.text.Forecast;
import dev.kubeone.client.text.HealthText;
import dev.kubeone.client.text.StatusText;
import dev.kubeone.client.text.UtcTime;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.health.ClusterHealth;
import dev.kubeone.model.health.HealthRequest;
import dev.kubeone.workflows.trust.WorkflowTypes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "status",
        description = {
            "Show the status of the latest runs, or the health of a cluster.",
            "For a run, estimates the remaining time from earlier runs of the same steps.",
            "With -m, -t or -c, checks nodes, control plane, etcd, components and certificates without changing them. "
                    + "Exits with 10 if any is unhealthy, or else with 14 if any could not be checked."
        },
        footer = {"", "Examples:", "  kubeone-client status prod", "  kubeone-client status -m kubeone.yaml"})
final class StatusCommand extends Subcommand {
    @Mixin
    private ClusterOption manifest;

    @Mixin
    private OutputOption output;

    @Mixin
    private HostKeysOption hostKeys;

    @Option(names = "--all", description = "Show all hosts, even in a large cluster, and all certificates.")
    private boolean all;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "CLUSTER",
            description = "Cluster name. Default: all clusters.")
    private String cluster = "";

    @Override
    public Integer call() {
        var name = manifest.name(cluster);

        if (name.isEmpty() && manifest.given()) {
            return health(screen());
        }

        try (var server = connect(Purpose.LOOK)) {
            return name.isEmpty() ? all(server) : one(name, server);
        }
    }

    private int health(Screen screen) {
        return manifest.reach("", hostKeys, (sent, server) -> {
            var health = WorkerRequest.start(
                            server, WorkflowTypes.HEALTH, "check health", sent.name(), new HealthRequest(sent))
                    .result(ClusterHealth.class);
            screen.answer(health, new HealthText(health, screen.nowMs(), screen.all()).lines(screen.ink()));
            return ExitCodes.of(health.health());
        });
    }

    private Screen screen() {
        return output.screen().naming(all);
    }

    /** Returns 14 if no worker responds, because only the server's part of the status is then known. */
    private int one(String cluster, Server server) {
        var run = new Runs(server).latest(cluster);
        var description = run.describe();
        var snapshot = run.awaitSnapshot();
        var left = left(server, run, snapshot);
        var document = document(server, description, snapshot).leaving(left);
        var lines = new ArrayList<>(lines(document, description));
        left.ifPresent(millis -> lines.add("  " + Forecast.leftText(millis)));
        screen().about(run.command()).answer(document, lines);
        return snapshot.status().isPresent() || snapshot.endedWithoutStatus()
                ? 0
                : FailureKind.HOST_UNREACHABLE.exitCode();
    }

    private OptionalLong left(Server server, TemporalRun run, RunSnapshot snapshot) {
        var status = snapshot.status().filter(seen -> !seen.state().over());
        var plan = status.flatMap(seen -> run.plan());
        return plan.isEmpty()
                ? OptionalLong.empty()
                : Forecast.by(new Runs(server).earlier(status.get().cluster()))
                        .left(plan.get(), status.get(), screen().nowMs());
    }

    /** Shows all clusters on the server. */
    private int all(Server server) {
        var runs = new Runs(server);
        var documents = new RunCatalogue(server)
                .clusters().stream()
                        .map(each -> document(
                                server, each, runs.run(each.reference()).snapshotWithHeartbeats()))
                        .toList();
        var lines = new ArrayList<String>();
        documents.forEach(each ->
                lines.addAll(lines(each, Objects.requireNonNull(each.server(), "listed runs have a description"))));
        screen().answer(
                        documents,
                        lines.isEmpty()
                                ? List.of("No clusters found. To create one, run: kubeone-client apply")
                                : lines);
        return 0;
    }

    private static RunDocument document(Server server, RunDescription description, RunSnapshot snapshot) {
        var link = server.link(description.workflowId(), description.runId()).orElse("");
        return RunDocument.of(
                description.cluster(), new RunSnapshot(snapshot.answer(), snapshot.silence(), description), link);
    }

    private List<String> lines(RunDocument document, RunDescription description) {
        var lines = new ArrayList<String>();
        if (document.run() == null) {
            lines.addAll(withoutStatus(document, description));
        } else {
            lines.addAll(StatusText.lines(document.run(), screen().nowMs(), screen().ink(), screen().all()));
        }
        if (!document.link().isEmpty()) {
            lines.add("  " + document.link());
        }
        return lines;
    }

    private List<String> withoutStatus(RunDocument document, RunDescription description) {
        var end = description.closedAtMs() == 0 ? screen().nowMs() : description.closedAtMs();
        return List.of(
                document.cluster() + ": " + description.summary() + ", " + document.silence() + ", "
                        + Durations.text(end - description.startedAtMs()),
                "  started " + UtcTime.text(description.startedAtMs()) + " by " + description.requestedBy() + ", run "
                        + description.runId());
    }
}
