package dev.kubeone.client.command;

import dev.kubeone.client.run.Runs;
import dev.kubeone.client.run.WorkerRequest;
import dev.kubeone.client.server.Purpose;
import dev.kubeone.client.text.Forecast;
import dev.kubeone.client.text.RehearsalText;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.messages.RehearsalRequest;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.rehearsal.Rehearsal;
import dev.kubeone.workflows.trust.WorkflowTypes;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "rehearse",
        description = {
            "Simulate an install, upgrade or removal of hosts, and estimate its duration.",
            "Runs on simulated hosts with time skipping, and reports the step order, waits and approval "
                    + "prompts. May observe the real hosts, but does not change or lock the cluster. Exits with the "
                    + "code that the run would return."
        },
        footer = {"", "Example:", "  kubeone-client rehearse -m kubeone.yaml --upgrade --at 2026-11-28T22:00:00+01:00"})
final class RehearseCommand extends Subcommand {
    @Mixin
    private HostKeysOption hostKeys;

    @Mixin
    private ManifestOption manifest;

    @Mixin
    private OutputOption output;

    @Mixin
    private ApproveEachOption approveEach;

    @Option(names = "--upgrade", description = "Rehearse an upgrade to the manifest's version instead of an install.")
    private boolean upgrade;

    @Option(
            names = "--remove-hosts",
            description = "Rehearse an apply that removes or replaces hosts, starting from the observed cluster.")
    private boolean removeHosts;

    @Mixin
    private AcceptLossOption losses;

    @Option(
            names = "--from",
            paramLabel = "VERSION",
            description = "Start from a simulated cluster of this version without contacting real hosts. Default: the "
                    + "observed state if all hosts are reachable, or else the minor version before the manifest's.")
    private String from = "";

    @Option(
            names = "--at",
            paramLabel = "TIME",
            description = "Simulated start time, such as 2026-11-28T22:00:00Z. Affects maintenance windows.")
    private String at;

    @Option(
            names = "--held",
            split = ",",
            paramLabel = "HOST",
            description = "Simulate a PodDisruptionBudget that blocks draining these static workers.")
    private List<String> held = List.of();

    @Override
    public Integer call() {
        var kind = kind();
        var options = losses.addTo(removeHosts ? ApplyCommand.REMOVING_HOSTS : RunOptions.NONE)
                .and(new RunKind.UpgradeOptions(approveEach.each()));
        var version = version();
        var startsAtMs = startsAtMs();
        var file = manifest.warned(manifest.load());
        try (var server = connect(Purpose.WORK)) {
            if (from.isEmpty()) {
                hostKeys.confirm(file.manifest(), server);
            }
            var screen = output.screen();
            var sealed = manifest.sealed(file, server);
            var usual = Forecast.by(new Runs(server).earlier(sealed.manifest().name()))
                    .usual();
            var request = new RehearsalRequest(
                    kind,
                    new RunRequest(
                            sealed.manifest(),
                            sealed.files(),
                            false,
                            false,
                            console().who(),
                            options),
                    version,
                    startsAtMs,
                    held,
                    usual.medians());
            notice("Rehearsing. The real hosts will not be changed.");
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
    }

    private RunKind kind() {
        if (!removeHosts) {
            return upgrade ? RunKind.UPGRADE : RunKind.INSTALL;
        }
        if (upgrade || !from.isEmpty()) {
            throw invalid(
                    "--remove-hosts starts from the observed cluster, so it cannot be combined with --upgrade or --from");
        }
        return RunKind.APPLY;
    }

    private String version() {
        if (!from.isEmpty() && !from.matches("v?1\\.\\d{1,3}\\.\\d{1,3}")) {
            throw invalid("--from must be a version such as 1.33.13, not '" + from + "'");
        }
        return from.replaceFirst("^v", "");
    }

    private long startsAtMs() {
        if (at == null) {
            return 0;
        }
        try {
            return OffsetDateTime.parse(at).toInstant().toEpochMilli();
        } catch (DateTimeException e) {
            throw invalid(
                    "--at must be a timestamp with a UTC offset, such as " + Instant.ofEpochSecond(1_795_903_200)
                            + ", not '" + at + "'",
                    e);
        }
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
