package dev.kubeone.client.dialogue;

import dev.kubeone.client.manifest.ManifestFile;
import dev.kubeone.client.run.Runs;
import dev.kubeone.client.run.WorkerRequest;
import dev.kubeone.client.server.Server;
import dev.kubeone.client.text.RehearsalText;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.messages.RehearsalRequest;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.rehearsal.Rehearsal;
import dev.kubeone.workflows.trust.WorkflowTypes;
import java.util.List;

/** Requests a rehearsal and prints the result. */
public final class RehearseDialogue {
    private final Request wish;
    private final Screen screen;

    /**
     * The parameters of a rehearsal.
     *
     * @param from the version of the simulated cluster, or "" to start from the state of the real hosts
     * @param startsAtMs the assumed start time in epoch milliseconds, or 0 for now
     * @param held workers whose pods are assumed to block a drain
     */
    public record Request(RunKind kind, RunOptions options, String from, long startsAtMs, List<String> held) {}

    public RehearseDialogue(Request wish, Screen screen) {
        this.wish = wish;
        this.screen = screen;
    }

    /** Returns the exit code that the real run would have. */
    public int run(ManifestFile file, Server server) {
        var usual = new Runs(server).forecast(file.manifest().name()).usual();
        var request = new RehearsalRequest(
                wish.kind(),
                new RunRequest(
                        file.manifest(),
                        file.files(),
                        false,
                        false,
                        screen.around().who(),
                        wish.options()),
                wish.from(),
                wish.startsAtMs(),
                wish.held(),
                usual.medians());
        screen.around().err().println("Rehearsing. The real hosts will not be changed.");
        var rehearsal = WorkerRequest.start(
                        server,
                        WorkflowTypes.REHEARSE,
                        "rehearse",
                        request.run().manifest().name(),
                        request)
                .result(Rehearsal.class);
        screen.answer(rehearsal, RehearsalText.lines(rehearsal, !usual.isEmpty(), screen.ink()));
        return code(rehearsal);
    }

    private static int code(Rehearsal rehearsal) {
        return switch (rehearsal.end()) {
            case DONE, NOTHING_TO_DO -> 0;
            case DONE_IN_PART -> FailureKind.DONE_IN_PART.exitCode();
            case NEEDS_ATTENTION -> FailureKind.WAITING_FOR_DECISION.exitCode();
            default ->
                rehearsal.failure() == null
                        ? FailureKind.RUNTIME.exitCode()
                        : rehearsal.failure().kind().exitCode();
        };
    }
}
