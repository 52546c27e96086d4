package dev.kubeone.client.dialogue;

import dev.kubeone.client.console.Question;
import dev.kubeone.client.run.RunDescription;
import dev.kubeone.client.run.Schedules;
import dev.kubeone.client.run.UnsignedRuns;
import dev.kubeone.client.server.Server;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.workflows.schedules.StoredSchedule;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Shows the schedules and open runs that need a signature, prompts, and signs exactly what it has shown. */
public final class SignDialogue {
    private final Screen screen;
    private final Schedules schedules;
    private final UnsignedRuns runs;
    private final String cluster;
    private final boolean showManifest;

    /** @param sign signs the request and returns the message to print */
    private record Candidate(UnsignedRequest request, Supplier<String> sign) {}

    /** @param cluster "" for all clusters */
    public SignDialogue(Screen screen, Server server, String cluster, boolean showManifest) {
        this.screen = screen;
        this.schedules = new Schedules(server);
        this.runs = new UnsignedRuns(server);
        this.cluster = cluster;
        this.showManifest = showManifest;
    }

    /** Lists the requests without signing them. */
    public int show() {
        var candidates = candidates();
        screen.answer(requests(candidates), lines(candidates));
        return 0;
    }

    /** @param approved whether to sign without prompting */
    public int sign(boolean approved) {
        var candidates = candidates();
        screen.say(lines(candidates));
        if (!candidates.isEmpty() && !approved && !confirmed()) {
            screen.say("Nothing was signed.");
            return FailureKind.CANCELLED.exitCode();
        }
        candidates.forEach(each -> screen.say(each.request().cluster() + ": "
                + each.request().kind() + ": " + each.sign().get()));
        screen.answer(requests(candidates), List.of());
        return 0;
    }

    private boolean confirmed() {
        if (!screen.around().inputIsTerminal()) {
            throw new OperatorException(
                    FailureKind.USAGE,
                    "confirm signing",
                    "",
                    "standard input is not a terminal, so nothing was signed",
                    "review the list above, then add -y");
        }
        return Question.confirmed(screen.around(), "Sign these with your key? Only 'yes' is accepted: ", "yes");
    }

    /**
     * Runs are signed first. A worker verifies their signatures immediately, so a rejected key is never used for a
     * schedule.
     */
    private List<Candidate> candidates() {
        return Stream.concat(
                        runs.list(cluster).stream().map(this::candidate),
                        schedules.needingSignature(cluster).stream().map(this::candidate))
                .toList();
    }

    private Candidate candidate(RunDescription run) {
        var start = runs.start(run);
        var request = start.input(RunRequest.class);
        var verb = start.type().replace("Workflow", "").toLowerCase(Locale.ROOT);
        return new Candidate(
                UnsignedRequest.of("run", verb + (request.autoApprove() ? " -y" : ""), request, run.startedAtMs()),
                () -> runs.sign(run, screen.around().who()).message());
    }

    private Candidate candidate(StoredSchedule schedule) {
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
