package dev.kubeone.client.command;

import dev.kubeone.client.backup.BackupDownload;
import dev.kubeone.client.follow.ExitCodes;
import dev.kubeone.client.run.BackupRequests;
import dev.kubeone.client.run.WorkerKeys;
import dev.kubeone.client.text.EtcdText;
import dev.kubeone.client.text.ListedMember;
import dev.kubeone.model.etcd.Defragmentation;
import dev.kubeone.model.etcd.Defragmented;
import dev.kubeone.model.etcd.EtcdAlarm;
import dev.kubeone.model.etcd.EtcdStatus;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.health.Health;
import java.util.List;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "etcd",
        description = "Inspect and maintain etcd over SSH, even if the Kubernetes API is down.",
        subcommands = EtcdRecoverCommand.class,
        footer = {"", "Example:", "  kubeone-client etcd status -m kubeone.yaml"})
final class EtcdCommand extends GroupCommand {
    private static final String DEFRAGMENT = "defragment etcd";

    @Override
    List<String> order() {
        return List.of("members", "status", "snapshot", "defragment", "disarm", "recover");
    }

    @Command(
            name = "members",
            description = {
                "List the etcd members.",
                "Works without quorum. The table and the JSON fields are those of KubeOne."
            },
            footer = {"", "Example:", "  kubeone-client etcd members -m kubeone.yaml -o json"})
    int members(@Mixin QueryOptions options) {
        return options.etcd(etcd -> {
            var status = etcd.status();
            var members = ListedMember.of(status);
            options.screen().answer(members, ListedMember.lines(members));
            if (status.quorum() == EtcdStatus.Quorum.LOST) {
                warn(
                        "etcd has lost quorum, so this list may be outdated; for details, run: kubeone-client etcd status");
            }
            return 0;
        });
    }

    @Command(
            name = "status",
            description = {
                "Show the health, role, size and alarms of each etcd member.",
                "Works without quorum. Exits with 11 if a member is unhealthy or an alarm is active, or else with 14 if a "
                        + "member could not be checked."
            },
            footer = {"", "Example:", "  kubeone-client etcd status -m kubeone.yaml"})
    int status(@Mixin QueryOptions options) {
        return options.etcd(etcd -> {
            var status = etcd.status();
            options.screen().answer(status, new EtcdText(status).lines(root().ink()));
            return status.health() == Health.UNHEALTHY ? FailureKind.ETCD.exitCode() : ExitCodes.of(status.health());
        });
    }

    @Command(
            name = "snapshot",
            description = {
                "Save an etcd snapshot to a file on this machine.",
                "The file is not encrypted and contains all Secrets, but not the CAs that a rebuild needs; see backup "
                        + "create. Requires the admin role."
            },
            footer = {"", "Example:", "  kubeone-client etcd snapshot etcd.db -m kubeone.yaml"})
    int snapshot(
            @Parameters(paramLabel = "FILE", description = "File to write with mode 0600, or - for standard output.")
                    String file,
            @Mixin BackupTarget target,
            @Mixin HostKeysOption hostKeys) {
        return target.withManifest(hostKeys, (manifest, server) -> {
            // Fails quickly if there is no worker, whereas a snapshot may take minutes.
            WorkerKeys.ask(server);
            var saved = new BackupDownload(new BackupRequests(server))
                    .snapshot(manifest, new BackupDownload.Target(console(), file));
            notice("Saved a snapshot with " + saved.detail() + ". It is not encrypted, and contains all Secrets.");
            return 0;
        });
    }

    @Command(
            name = "defragment",
            description = {
                "Shrink the database files of etcd members.",
                "A member serves no requests meanwhile. With --all, defragments one member at a time and the leader last, "
                        + "and waits for each to be healthy again. Requires disk space for a second copy of the data."
            },
            footer = {
                "",
                "Examples:",
                "  kubeone-client etcd defragment cp-1",
                "  kubeone-client etcd defragment --all --compact"
            })
    int defragment(
            @Mixin QueryOptions options,
            @Mixin EtcdMemberArgument member,
            @Option(names = "--compact", description = "Discard all old revisions first.") boolean compact,
            @Option(
                            names = "--force",
                            description =
                                    "Proceed even if another member is unhealthy and the rest have no quorum meanwhile. "
                                            + "Requires the admin role.")
                    boolean force) {
        var selected = member.selected();
        Consumer<Defragmented> show = done -> options.screen().say("Defragmented " + done.sentence() + ".");
        return options.etcd(etcd -> {
            var status = etcd.status();
            var result = selected.isEmpty()
                    ? etcd.defragmentAll(compact, force, show)
                    : new Defragmentation(
                            List.of(etcd.defragment(
                                    status.member(selected, DEFRAGMENT).id(), compact, force)),
                            List.of());
            if (!selected.isEmpty()) {
                result.done().forEach(show);
            }
            options.screen().answer(result.done(), List.of());
            if (status.raised(EtcdAlarm.NOSPACE)) {
                warn("etcd stays read-only until its NOSPACE alarm is disarmed: kubeone-client etcd disarm --all");
            }
            if (!result.skipped().isEmpty()) {
                throw FailureKind.DONE_IN_PART.error(
                        DEFRAGMENT,
                        status.cluster(),
                        "skipped because not healthy: " + String.join(", ", result.skipped()),
                        "for details, run: kubeone-client etcd status");
            }
            return 0;
        });
    }

    @Command(
            name = "disarm",
            description = {
                "Disarm etcd alarms.",
                "Does not fix their cause. To free space and disarm NOSPACE in one run, use apply."
            },
            footer = {"", "Examples:", "  kubeone-client etcd disarm cp-1", "  kubeone-client etcd disarm --all"})
    int disarm(
            @Mixin QueryOptions options,
            @Mixin EtcdMemberArgument member,
            @Option(
                            names = "--force",
                            description =
                                    "Also disarm CORRUPT, after the corrupt member was replaced. Requires the admin role.")
                    boolean force) {
        var selected = member.selected();
        return options.etcd(etcd -> {
            var result = etcd.disarm(selected, force);
            options.screen()
                    .answer(
                            result,
                            result.alarms().isEmpty()
                                    ? List.of("No alarms to disarm.")
                                    : result.alarms().stream()
                                            .map(alarm -> "Disarmed " + alarm.sentence() + ".")
                                            .toList());
            result.warnings().forEach(this::warn);
            return 0;
        });
    }

    /** Selects one etcd member or all of them. */
    static final class EtcdMemberArgument extends CommandPart {
        @Parameters(
                index = "0",
                arity = "0..1",
                paramLabel = "MEMBER",
                description = "Member name, host or hexadecimal ID.")
        private String member = "";

        @Option(names = "--all", description = "Select all members.")
        private boolean all;

        /** Returns the member, or "" for all. */
        String selected() {
            if (all != member.isEmpty()) {
                throw invalid(
                        all ? "a member name and --all are mutually exclusive" : "specify a member name or --all");
            }
            return member;
        }
    }
}
