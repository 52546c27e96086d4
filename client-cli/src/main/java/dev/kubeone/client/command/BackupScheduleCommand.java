package dev.kubeone.client.command;

import dev.kubeone.client.backup.Backups;
import dev.kubeone.client.run.BackupScheduleView;
import dev.kubeone.client.run.BackupSchedules;
import dev.kubeone.client.text.ScheduleText;
import dev.kubeone.model.backup.ScheduledBackup;
import dev.kubeone.model.failure.FailureKind;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "schedule",
        description = "Manage scheduled backups.",
        footer = {"", "Example:", "  kubeone-client backup schedule create -m kubeone.yaml --every 6h --keep 28"})
final class BackupScheduleCommand extends GroupCommand {

    @Command(
            name = "create",
            description = {
                "Create or replace the backup schedule of a cluster.",
                "Requires --every or --cron, and the admin role. Retention deletes only scheduled backups, and never "
                        + "the newest verified one. A successful apply updates the schedule's manifest."
            },
            footer = {"", "Example:", "  kubeone-client backup schedule create -m kubeone.yaml --every 6h --keep 28"})
    int create(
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
            @Mixin BackupTarget.OrArgument target,
            @Mixin HostKeysOption hostKeys,
            @Mixin BackupKeyOption key,
            @Mixin RecipientsOption recipients,
            @Mixin OutputOption output) {
        if (keep < 1) {
            throw FailureKind.USAGE.error("read --keep", "", keep + " is less than 1", "keep at least one backup");
        }
        var seconds = DurationOptions.read("--keep-for", keepFor).toSeconds();
        var when = times.complete();
        var given = recipients.checked();
        root().refuseSudoPrompt();
        return target.withManifest(hostKeys, (manifest, server) -> {
            new Backups(server).ensureRecipients(manifest, given, key.key(), this::notice);
            var view = new BackupSchedules(server).set(new ScheduledBackup(manifest, keep, seconds, !unverified), when);
            if (server.local()) {
                warn("backups are taken only while the local server and worker run");
            }
            return show(output, view);
        });
    }

    @Command(
            name = "describe",
            description = "Show a backup schedule and its most recent result.",
            footer = {"", "Example:", "  kubeone-client backup schedule describe prod"})
    int describe(@Mixin BackupTarget.OrArgument target, @Mixin OutputOption output) {

        return target.withName((name, server) -> show(output, new BackupSchedules(server).describe(name)));
    }

    @Command(
            name = "trigger",
            description = "Take a scheduled backup immediately.",
            footer = {"", "Example:", "  kubeone-client backup schedule trigger prod"})
    int trigger(@Mixin BackupTarget.OrArgument target, @Mixin OutputOption output) {

        return target.withName((name, server) -> {
            new BackupSchedules(server).with(name, schedule -> schedule.trigger());
            output.screen()
                    .say("Schedule triggered. To see the result: kubeone-client backup schedule describe " + name);
            return 0;
        });
    }

    @Command(
            name = "delete",
            description = "Delete a backup schedule and keep its backups.",
            footer = {"", "Example:", "  kubeone-client backup schedule delete prod"})
    int delete(@Mixin BackupTarget.OrArgument target, @Mixin OutputOption output) {

        return target.withName((name, server) -> {
            new BackupSchedules(server).with(name, schedule -> schedule.delete());
            output.screen().say("Deleted the backup schedule of " + name + ". Its backups are kept.");
            return 0;
        });
    }

    private int show(OutputOption output, BackupScheduleView view) {
        return output.answer(
                view, new ScheduleText(root().ink(), console().clock().millis()).lines(view));
    }
}
