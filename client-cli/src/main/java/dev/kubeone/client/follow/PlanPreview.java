package dev.kubeone.client.follow;

import dev.kubeone.client.run.RunDescription;
import dev.kubeone.client.run.Runs;
import dev.kubeone.client.run.TemporalRun;
import dev.kubeone.client.server.Server;
import dev.kubeone.client.text.Forecast;
import dev.kubeone.client.text.PlanText;
import dev.kubeone.client.text.UtcTime;
import dev.kubeone.client.watch.PlainView;
import dev.kubeone.manifests.loading.ManifestFile;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.run.RunStatus;
import java.util.ArrayList;
import java.util.Optional;

/** Requests and prints a plan without locking or changing the cluster. */
public final class PlanPreview {
    private final RunKind kind;
    private final Screen screen;
    private final boolean differences;
    private boolean stepsAreDrift;

    public PlanPreview(RunKind kind, Screen screen) {
        this(kind, screen, false);
    }

    /** @param differences whether to show every object field that would change */
    public PlanPreview(RunKind kind, Screen screen, boolean differences) {
        this.kind = kind;
        this.screen = screen;
        this.differences = differences;
    }

    /** Sets whether a plan with steps has the exit code of drift. */
    public PlanPreview countingStepsAsDrift(boolean whether) {
        stepsAreDrift = whether;
        return this;
    }

    /** Returns the exit code: 0 if the plan can run, otherwise the code for its blockers or findings. */
    public int run(ManifestFile file, RunOptions options, Server server) {
        return run(
                new RunRequest(
                        file.manifest(),
                        file.files(),
                        false,
                        true,
                        screen.console().who(),
                        options.withAllDifferences(differences)),
                server);
    }

    /** Like {@link #run(ManifestFile, RunOptions, Server)}, for a prepared plan-only request. */
    public int run(RunRequest request, Server server) {
        var runs = new Runs(server);
        var reference = runs.start(kind, request);
        var run = runs.run(reference);
        var snapshot = follow(server, run).until(status -> status.state().waitsForPerson());
        var plan = run.plan().map(planned -> withReleaseWarnings(planned, request));
        if (snapshot.status().isEmpty() || plan.isEmpty()) {
            throw noPlan(request.manifest().name(), snapshot.status().map(RunStatus::failure), snapshot.silence());
        }
        var lines = new ArrayList<>(
                differences
                        ? PlanText.withDifferences(plan.get(), screen.ink(), screen.all())
                        : PlanText.lines(plan.get(), screen.ink(), screen.all()));
        Forecast.by(runs.earlier(plan.get().cluster())).whole(plan.get()).ifPresent(lines::add);
        runs.atWork(plan.get().cluster()).map(this::atWork).ifPresent(lines::add);
        screen.answer(plan.get(), lines);
        if (!plan.get().blockers().isEmpty()) {
            return blocked(snapshot.status().get());
        }
        return plan.get().findings().isEmpty() && (!stepsAreDrift || plan.get().nothingToDo())
                ? 0
                : FailureKind.DRIFT.exitCode();
    }

    private Plan withReleaseWarnings(Plan plan, RunRequest request) {
        var warnings = new ArrayList<>(plan.warnings());
        warnings.addAll(
                ReleaseWarnings.of(kind, request.manifest(), screen.console().clock()));
        return plan.toBuilder().warnings(warnings).build();
    }

    private String atWork(RunDescription run) {
        return screen.ink()
                .attention("Another run is in progress: " + run.summary() + ", since "
                        + UtcTime.text(run.startedAtMs())
                        + ". The plan may include changes that this run is already making. Check it with: kubeone-client status "
                        + run.cluster());
    }

    // Progress goes to standard error, so that standard output contains only the plan.
    private RunFollower follow(Server server, TemporalRun run) {
        return new RunFollower(
                screen, server, run, new PlainView(screen.console().err()));
    }

    private static int blocked(RunStatus status) {
        return status.failure() == null
                ? FailureKind.REFUSED_BY_GUARD.exitCode()
                : status.failure().kind().exitCode();
    }

    private static OperatorException noPlan(String cluster, Optional<Failure> failure, String silence) {
        return failure.map(OperatorException::new)
                .orElseGet(() -> FailureKind.RUNTIME.error(
                        "plan",
                        cluster,
                        silence.isEmpty() ? "no worker returned the plan" : silence,
                        "check that a worker is running: kubeone-client local status"));
    }
}
