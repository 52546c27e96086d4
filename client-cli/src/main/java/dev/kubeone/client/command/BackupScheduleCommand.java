package dev.kubeone.client.command;

import static dev.kubeone.client.command.BackupCommand.CLUSTER;

import dev.kubeone.client.dialogue.BackupDialogue;
import dev.kubeone.client.dialogue.Screen;
import dev.kubeone.client.run.BackupScheduleView;
import dev.kubeone.client.run.BackupSchedules;
import dev.kubeone.client.text.Durations;
import dev.kubeone.client.text.UtcTime;
import dev.kubeone.model.backup.ScheduledBackup;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

@Command(
        name = "schedule",
        description = "Manage scheduled backups.",
        footer = {"", "Example:", "  kubeone-client backup schedule create -m kubeone.yaml --every 6h --keep 28"})
final class BackupScheduleCommand implements Runnable {

    @ParentCommand
    private BackupCommand parent;

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(), "missing subcommand: expected one of create, describe, trigger, delete");
    }

    @Command(
            name = "create",
            description = {
                "Create or replace the backup schedule of a cluster.",
                "Requires --every or --cron, and the admin role. Retention deletes only scheduled backups, and never "
                        + "the newest verified one. A successful apply updates the schedule's manifest."
            },
            footer = {"", "Example:", "  kubeone-client backup schedule create -m kubeone.yaml --every 6h --keep 28"})
    int create(
            @Parameters(arity = "0..1", defaultValue = "", paramLabel = "CLUSTER", description = CLUSTER)
                    String cluster,
            @Option(
                            names = "--keep",
                            defaultValue = "14",
                            paramLabel = "N",
                            description = "Number of scheduled backups to keep. Default: ${DEFAULT-VALUE}.")
                    int keep,
            @Option(
                            names = "--keep-for",
                            defaultValue = "0s",
                            paramLabel = "DURATION",
                            description = "Also keep all scheduled backups younger than this, such as 7d.")
                    String keepFor,
            @Option(names = "--no-verify", description = "Do not restore each backup into a scratch etcd.")
                    boolean unverified,
            @Mixin TimesOption times,
            @Mixin BackupTarget target,
            @Mixin HostKeysOption hostKeys,
            @Mixin BackupKeyOption key,
            @Mixin RecipientsOption recipients,
            @Mixin OutputOption output) {
        if (keep < 1) {
            throw new OperatorException(
                    FailureKind.USAGE, "read --keep", "", keep + " is less than 1", "keep at least one backup");
        }
        var seconds = DurationOptions.read("--keep-for", keepFor).toSeconds();
        var when = times.complete();
        var given = recipients.checked();
        var root = parent.root();
        root.refuseSudoPrompt();
        return target.withManifest(root, cluster, hostKeys, (manifest, server) -> {
            var screen = output.screen(root);
            new BackupDialogue(screen, server).ensureRecipients(manifest, given, key.key(root.console()));
            var view = new BackupSchedules(server).set(new ScheduledBackup(manifest, keep, seconds, !unverified), when);
            if (server.local()) {
                root.console().err().println("warning: backups are taken only while the local server and worker run");
            }
            return show(screen, view);
        });
    }

    @Command(
            name = "describe",
            description = "Show a backup schedule and its most recent result.",
            footer = {"", "Example:", "  kubeone-client backup schedule describe prod"})
    int describe(
            @Parameters(arity = "0..1", defaultValue = "", paramLabel = "CLUSTER", description = CLUSTER)
                    String cluster,
            @Mixin BackupTarget target,
            @Mixin OutputOption output) {
        return target.withName(
                parent.root(),
                cluster,
                (name, server) -> show(output.screen(parent.root()), new BackupSchedules(server).describe(name)));
    }

    @Command(
            name = "trigger",
            description = "Take a scheduled backup immediately.",
            footer = {"", "Example:", "  kubeone-client backup schedule trigger prod"})
    int trigger(
            @Parameters(arity = "0..1", defaultValue = "", paramLabel = "CLUSTER", description = CLUSTER)
                    String cluster,
            @Mixin BackupTarget target,
            @Mixin OutputOption output) {
        return target.withName(parent.root(), cluster, (name, server) -> {
            new BackupSchedules(server).with(name, schedule -> schedule.trigger());
            output.screen(parent.root())
                    .say("Schedule triggered. To see the result: kubeone-client backup schedule describe " + name);
            return 0;
        });
    }

    @Command(
            name = "delete",
            description = "Delete a backup schedule and keep its backups.",
            footer = {"", "Example:", "  kubeone-client backup schedule delete prod"})
    int delete(
            @Parameters(arity = "0..1", defaultValue = "", paramLabel = "CLUSTER", description = CLUSTER)
                    String cluster,
            @Mixin BackupTarget target,
            @Mixin OutputOption output) {
        return target.withName(parent.root(), cluster, (name, server) -> {
            new BackupSchedules(server).with(name, schedule -> schedule.delete());
            output.screen(parent.root()).say("Deleted the backup schedule of " + name + ". Its backups are kept.");
            return 0;
        });
    }

    private static int show(Screen screen, BackupScheduleView view) {
        var lines = new ArrayList<>(List.of(
                view.cluster() + ": backup " + view.rhythm() + (view.verify() ? ", verified" : ", not verified")
                        + (view.paused() ? ", " + screen.ink().attention("paused") : ""),
                "  keeps the newest " + view.keep()
                        + (view.keepForSeconds() == 0
                                ? ""
                                : ", and all younger than " + Durations.whole(view.keepForSeconds() * 1000)),
                "  last " + UtcTime.text(view.lastAtMs()) + ", next " + UtcTime.text(view.nextAtMs())));
        if (!view.lastOutcome().isEmpty()) {
            lines.add("  last outcome: " + view.lastOutcome().toLowerCase(Locale.ROOT)
                    + (view.lastMessage().isEmpty() ? "" : ": " + view.lastMessage()));
        }
        screen.answer(view, lines);
        return 0;
    }
}
