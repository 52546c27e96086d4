package dev.kubeone.client.command;

import dev.kubeone.client.follow.ExitCodes;
import dev.kubeone.client.follow.RolloutFollower;
import dev.kubeone.client.follow.Screen;
import dev.kubeone.client.run.FleetOverview;
import dev.kubeone.client.run.Rollout;
import dev.kubeone.client.server.Purpose;
import dev.kubeone.client.text.Table;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.plan.Count;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.model.plan.RunKind;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "fleet",
        description = {
            "Inspect many clusters, or change them in waves.",
            "A fleet file lists manifests in waves. A rollout plans every cluster, waits for approval, and then starts their ordinary runs. A failure stops new starts, but never interrupts a run."
        },
        footer = {"", "Example:", "  kubeone-client fleet apply -f fleet.yaml"})
final class FleetCommand extends GroupCommand {
    private static final String UNKNOWN = "unknown";

    private static final RunOptions APPLY =
            RunOptions.of(new RunKind.ApplyOptions(EnumSet.allOf(DriftKind.class), false, false));

    /** The fleet whose latest rollout a command is about. */
    static final class Target extends CommandPart {
        @Parameters(index = "0", paramLabel = "FLEET", description = "Fleet name.")
        private String name;

        @Mixin
        private OutputOption output;

        int with(ToIntFunction<RolloutFollower> action) {
            try (var server = connect(Purpose.LOOK)) {
                var rollout = Rollout.latest(server, name);
                return action.applyAsInt(
                        new RolloutFollower(output.screen().about(rollout.command()), server, rollout));
            }
        }
    }

    static final class Reason {
        @Option(names = "--reason", paramLabel = "TEXT", description = "Reason to record in the rollout's history.")
        private String text = "";
    }

    @Command(
            name = "validate",
            description = {"Validate a fleet file and its manifests.", "Does not contact any server or host."},
            footer = {"", "Example:", "  kubeone-client fleet validate -f fleet.yaml"})
    int validate(@Mixin FleetOption file) {
        var loaded = file.load();
        console()
                .out()
                .println("fleet " + loaded.fleet().name() + " is valid: "
                        + Count.of(loaded.clusters().size(), "cluster"));
        return 0;
    }

    @Command(
            name = "status",
            description = {
                "Show the version, health, drift, certificates, backups and open run of every cluster.",
                "Exits with 10 if a cluster is unhealthy, or else with 14 if one could not be checked."
            },
            footer = {"", "Example:", "  kubeone-client fleet status -f fleet.yaml"})
    int status(@Mixin FleetOption file, @Mixin OutputOption output) {
        var loaded = file.load();
        try (var server = connect(Purpose.WORK)) {
            var waves = loaded.fleet().waves().stream()
                    .map(wave -> wave.map(member -> new FleetOverview.Member(
                            Objects.requireNonNull(loaded.manifests().get(member))
                                    .manifest(),
                            () -> loaded.sealed(member, server))))
                    .toList();
            return show(
                    output.screen(), new FleetOverview(server, APPLY, console().who()).of(waves));
        }
    }

    @Command(
            name = "plan",
            description = {"Show what fleet apply would change.", "Exits with 20 if a cluster could not be planned."},
            footer = {"", "Example:", "  kubeone-client fleet plan -f fleet.yaml"})
    int plan(@Mixin RolloutOptions rollout) {
        return rollout.start(RunKind.APPLY, APPLY, null);
    }

    @Command(
            name = "apply",
            description = {
                "Apply the manifests of a fleet, wave by wave.",
                "Ctrl-C detaches without stopping the rollout."
            },
            footer = {"", "Example:", "  kubeone-client fleet apply -f fleet.yaml"})
    int apply(@Mixin RolloutOptions rollout, @Mixin RolloutOptions.Approval approval) {
        return rollout.start(RunKind.APPLY, APPLY, approval);
    }

    @Command(
            name = "patch",
            description = "Install operating system updates on a fleet, wave by wave.",
            footer = {"", "Example:", "  kubeone-client fleet patch -f fleet.yaml --security-only"})
    int patch(
            @Mixin RolloutOptions rollout,
            @Mixin RolloutOptions.Approval approval,
            @Option(names = "--security-only", description = "Install only security updates and what they depend on.")
                    boolean securityOnly,
            @Option(names = "--dry-run", description = "Show the plans and change nothing.") boolean dryRun) {
        var options = RunOptions.of(
                new RunKind.PatchOptions(true, securityOnly, console().clock().millis()));
        return rollout.start(RunKind.PATCH, options, dryRun ? null : approval);
    }

    @Command(
            name = "watch",
            description = "Follow the latest rollout of a fleet until it finishes or needs a decision.",
            footer = {"", "Example:", "  kubeone-client fleet watch shops"})
    int watch(@Mixin Target fleet) {
        return fleet.with(rollout -> rollout.watch());
    }

    @Command(
            name = "approve",
            description = "Approve the plans of a rollout, or its next wave.",
            footer = {"", "Example:", "  kubeone-client fleet approve shops"})
    int approve(
            @Mixin Target fleet,
            @Option(
                            names = {"-y", "--auto-approve"},
                            description = "Approve without prompting.")
                    boolean approved) {
        return fleet.with(rollout -> rollout.approve(approved));
    }

    @Command(
            name = "pause",
            description = "Start no more clusters until the rollout is resumed.",
            footer = {"", "Example:", "  kubeone-client fleet pause shops --reason 'sales event'"})
    int pause(@Mixin Target fleet, @Mixin Reason reason) {
        return fleet.with(rollout -> rollout.decide("pause", "", reason.text));
    }

    @Command(
            name = "resume",
            description = "Resume a paused rollout.",
            footer = {"", "Example:", "  kubeone-client fleet resume shops"})
    int resume(@Mixin Target fleet, @Mixin Reason reason) {
        return fleet.with(rollout -> rollout.decide("resume", "", reason.text));
    }

    @Command(
            name = "retry",
            description = "Retry the failed clusters of the current wave, and their parked steps.",
            footer = {"", "Example:", "  kubeone-client fleet retry shops"})
    int retry(
            @Mixin Target fleet,
            @Parameters(
                            index = "1",
                            arity = "0..1",
                            defaultValue = "",
                            paramLabel = "CLUSTER",
                            description = "Cluster name. Default: all failed clusters.")
                    String cluster,
            @Mixin Reason reason) {
        return fleet.with(rollout -> rollout.retry(cluster, reason.text));
    }

    @Command(
            name = "skip",
            description = "Continue a rollout without a cluster.",
            footer = {"", "Example:", "  kubeone-client fleet skip shops store-12"})
    int skip(
            @Mixin Target fleet,
            @Parameters(index = "1", paramLabel = "CLUSTER", description = "Cluster name.") String cluster,
            @Mixin Reason reason) {
        return fleet.with(rollout -> rollout.decide("skip", cluster, reason.text));
    }

    @Command(
            name = "cancel",
            description = "Cancel a rollout after its open runs finish.",
            footer = {"", "Example:", "  kubeone-client fleet cancel shops"})
    int cancel(@Mixin Target fleet, @Mixin Reason reason) {
        return fleet.with(rollout -> rollout.decide("cancel", "", reason.text));
    }

    /** Returns 0 if every cluster is healthy, 10 if one is unhealthy, and otherwise 14. */
    private static int show(Screen screen, List<FleetOverview.Row> rows) {
        var table = new Table(
                "WAVE",
                "CLUSTER",
                "SITE",
                "VERSION",
                "SUPPORT ENDS",
                "HEALTH",
                "DRIFT",
                "CERTIFICATES EXPIRE",
                "VERIFIED BACKUP",
                "OPEN RUN");
        for (var row : rows) {
            var drift = row.drift();
            var backup = row.verifiedBackupAtMs();
            table.row(
                    row.wave(),
                    row.cluster(),
                    or(row.site(), "-"),
                    or(row.version(), UNKNOWN),
                    or(row.endOfSupport(), UNKNOWN),
                    row.health().name().toLowerCase(Locale.ROOT),
                    drift == null ? UNKNOWN : drift == 0 ? "none" : Count.of(drift, "change"),
                    or(day(row.firstCertificateExpiryMs()), UNKNOWN),
                    backup == null ? UNKNOWN : or(day(backup), "none"),
                    or(row.openRun(), "-"));
        }
        var problems =
                rows.stream().flatMap(row -> row.problems().stream().map(problem -> row.cluster() + ": " + problem));
        screen.answer(
                Map.of("clusters", rows),
                Stream.concat(table.lines().stream(), problems).toList());
        return ExitCodes.of(rows.stream()
                .map(FleetOverview.Row::health)
                .max(Comparator.naturalOrder())
                .orElseThrow());
    }

    private static String day(long ms) {
        return ms == 0
                ? ""
                : LocalDate.ofInstant(Instant.ofEpochMilli(ms), ZoneOffset.UTC).toString();
    }

    private static String or(String text, String otherwise) {
        return text.isEmpty() ? otherwise : text;
    }
}
