package dev.kubeone.client.command;

import dev.kubeone.client.backup.BackupKeyFile;
import dev.kubeone.client.follow.ReleaseWarnings;
import dev.kubeone.client.follow.RolloutFollower;
import dev.kubeone.client.run.Rollout;
import dev.kubeone.client.server.Purpose;
import dev.kubeone.model.fleet.FleetRequest;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.plan.RunKind;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The flags of the commands that start a rollout. */
final class RolloutOptions extends CommandPart {
    @Mixin
    private FleetOption file;

    @Mixin
    private HostKeysOption hostKeys;

    @Mixin
    private OutputOption output;

    /** The flags of a rollout that changes clusters. */
    static final class Approval {
        @Option(
                names = {"-y", "--auto-approve"},
                description = "Approve the plans without prompting. Waves that need approval still wait.")
        private boolean approved;

        @Option(names = "--detach", description = "Exit after the plans are approved. The rollout continues.")
        private boolean detach;
    }

    /** @param approval null to only plan */
    int start(RunKind kind, RunOptions options, @Nullable Approval approval) {
        var loaded = file.load();
        var fleet = loaded.fleet();
        loaded.clusters().stream()
                .flatMap(
                        manifest -> ReleaseWarnings.of(kind, manifest, console().clock()).stream())
                .distinct()
                .forEach(this::warn);
        try (var server = connect(Purpose.WORK)) {
            loaded.clusters().forEach(manifest -> hostKeys.confirm(manifest, server.at(manifest.site())));
            var waves = fleet.waves().stream()
                    .map(wave -> wave.map(member -> loaded.sealed(member, server)))
                    .toList();
            var request = new FleetRequest(
                    fleet.name(),
                    fleet.site(),
                    kind,
                    approval == null
                            ? options
                            : BackupKeyFile.of(console(), "").offeredIn(options, loaded.clusters().stream()),
                    approval == null,
                    approval != null && approval.approved,
                    console().who(),
                    waves);
            return new RolloutFollower(
                            output.screen(),
                            server,
                            Rollout.start(server, request, root().hints().command()))
                    .started(request, approval != null && approval.detach);
        }
    }
}
