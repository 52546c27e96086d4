package dev.kubeone.client.command;

import dev.kubeone.client.follow.UnsignedRequest;
import dev.kubeone.client.run.RunDescription;
import dev.kubeone.client.run.Schedules;
import dev.kubeone.client.run.UnsignedRuns;
import dev.kubeone.client.server.Purpose;
import dev.kubeone.client.terminal.Question;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.workflows.schedules.StoredSchedule;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Signs schedules and open runs that have no valid signature. */
@Command(
        name = "sign",
        description = {
            "Sign schedules and open runs that workers reject as unsigned.",
            "Prints each one and prompts for approval. Any client of the Temporal server can create an "
                    + "unsigned request, so sign only what you recognize. Signing a run requires the role "
                    + "kubeone:admin and retries its rejected steps. Exits with 24 if you decline, or 15 if the "
                    + "worker rejects your key for a run."
        },
        footer = {"", "Example:", "  kubeone-client sign --dry-run --show-manifest"})
final class SignCommand extends Subcommand {
    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "CLUSTER",
            description = "Sign only this cluster's schedule and run.")
    private String cluster = "";

    @Option(
            names = {"-y", "--auto-approve"},
            description = "Sign without prompting.")
    private boolean approved;

    @Option(names = "--dry-run", description = "Show what would be signed, and sign nothing.")
    private boolean dryRun;

    @Option(names = "--show-manifest", description = "Print each manifest in full, with secrets masked.")
    private boolean showManifest;

    @Mixin
    private OutputOption output;

    @Override
    public Integer call() {
        var name = cluster.isEmpty() ? "" : ClusterName.checked(cluster);
        try (var server = connect(Purpose.LOOK)) {
            var candidates = candidates(name, new UnsignedRuns(server), new Schedules(server));
            if (dryRun) {
                return output.answer(requests(candidates), lines(candidates));
            }
            return sign(candidates);
        }
    }

    /** @param sign signs the request and returns the message to print */
    private record Candidate(UnsignedRequest request, Supplier<String> sign) {}

    private int sign(List<Candidate> candidates) {
        output.screen().say(lines(candidates));
        if (!candidates.isEmpty() && !approved && !confirmed()) {
            output.screen().say("Nothing was signed.");
            return FailureKind.CANCELLED.exitCode();
        }
        candidates.forEach(each -> output.screen()
                .say(each.request().cluster() + ": " + each.request().kind() + ": "
                        + each.sign().get()));
        return output.answer(requests(candidates), List.of());
    }

    private boolean confirmed() {
        if (!console().inputIsTerminal()) {
            throw FailureKind.USAGE.error(
                    "confirm signing",
                    "",
                    "standard input is not a terminal, so nothing was signed",
                    "review the list above, then add -y");
        }
        return Question.confirmed(console(), "Sign these with your key? Only 'yes' is accepted: ", "yes");
    }

    /**
     * Runs are signed first. A worker verifies their signatures immediately, so a rejected key is never used for a
     * schedule.
     */
    private List<Candidate> candidates(String name, UnsignedRuns runs, Schedules schedules) {
        return Stream.concat(
                        runs.list(name).stream().map(run -> candidate(runs, run)),
                        schedules.needingSignature(name).stream().map(schedule -> candidate(schedules, schedule)))
                .toList();
    }

    private Candidate candidate(UnsignedRuns runs, RunDescription run) {
        var start = runs.start(run);
        var request = start.input(RunRequest.class);
        var verb = start.type().replace("Workflow", "").toLowerCase(Locale.ROOT);
        return new Candidate(
                UnsignedRequest.of("run", verb + (request.autoApprove() ? " -y" : ""), request, run.startedAtMs()),
                () -> runs.sign(run, console().who()).message());
    }

    private Candidate candidate(Schedules schedules, StoredSchedule schedule) {
        var request = UnsignedRequest.of(
                "schedule",
                "reconcile " + schedule.rhythm(),
                schedule.request().orElseThrow().run(),
                schedule.manifestTime().toEpochMilli());
        return new Candidate(request, () -> {
            var attention = schedules.sign(schedule).attention();
            return attention.isEmpty()
                    ? "signed; a worker verifies the signature at the next firing"
                    : "signed, but " + attention;
        });
    }

    private static List<UnsignedRequest> requests(List<Candidate> candidates) {
        return candidates.stream().map(Candidate::request).toList();
    }

    private List<String> lines(List<Candidate> candidates) {
        return candidates.isEmpty()
                ? List.of(
                        "No schedule or open run" + (cluster.isEmpty() ? "" : " of " + cluster) + " needs a signature.")
                : requests(candidates).stream()
                        .flatMap(request -> request.lines(showManifest).stream())
                        .toList();
    }
}
