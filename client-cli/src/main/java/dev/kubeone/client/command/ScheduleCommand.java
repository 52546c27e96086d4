package dev.kubeone.client.command;

import dev.kubeone.client.run.ScheduleView;
import dev.kubeone.client.run.Schedules;
import dev.kubeone.client.server.Purpose;
import dev.kubeone.client.text.ScheduleText;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.plan.RunKind;
import io.temporal.client.schedules.ScheduleHandle;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "schedule",
        description = {
            "Manage scheduled reconciliation.",
            "A schedule periodically compares a cluster with its manifest, repairs the kinds of drift "
                    + "selected by --fix, and reports the rest. It never runs concurrently with another run on the "
                    + "same cluster."
        },
        footer = {"", "Example:", "  kubeone-client schedule create -m kubeone.yaml --every 10m --fix labels,addons"})
final class ScheduleCommand extends GroupCommand {

    @Command(
            name = "create",
            description = {
                "Create a reconciliation schedule for a cluster.",
                "Requires --every or --cron. Without --fix, drift is only reported."
            },
            footer = {
                "",
                "Examples:",
                "  kubeone-client schedule create -m kubeone.yaml --every 10m --fix labels,addons",
                "  kubeone-client schedule create -m kubeone.yaml --cron '0 3 * * *' --time-zone Europe/Berlin"
            })
    int create(
            @Mixin ManifestOption manifest,
            @Mixin HostKeysOption hostKeys,
            @Mixin FixOption fix,
            @Mixin SchedulePatchOption patch,
            @Mixin TimesOption times,
            @Mixin OutputOption output) {
        var when = times.complete();
        return withManifest(
                manifest,
                hostKeys,
                fix,
                output,
                (schedules, run) -> schedules.create(
                        run.with(patch.addTo(run.options())),
                        when,
                        console().clock().instant()));
    }

    @Command(
            name = "update",
            description = {
                "Replace the manifest of a schedule and sign it with your key.",
                "Omitted options keep their current values. A successful apply, install or upgrade updates "
                        + "the manifest automatically."
            },
            footer = {"", "Example:", "  kubeone-client schedule update -m kubeone.yaml --every 1h"})
    int update(
            @Mixin ManifestOption manifest,
            @Mixin HostKeysOption hostKeys,
            @Mixin FixOption fix,
            @Mixin SchedulePatchOption patch,
            @Mixin TimesOption times,
            @Mixin OutputOption output) {
        var when = times.changes();
        return withManifest(
                manifest,
                hostKeys,
                fix,
                output,
                (schedules, run) -> schedules.update(
                        run,
                        stored -> patch.addTo(
                                fix.given() ? stored.withFix(run.options().fix()) : stored),
                        when,
                        console().clock().instant()));
    }

    private int withManifest(
            ManifestOption manifest,
            HostKeysOption hostKeys,
            FixOption fix,
            OutputOption output,
            BiFunction<Schedules, RunRequest, ScheduleView> action) {
        root().refuseSudoPrompt();
        var kinds = fix.kinds("none");
        var file = manifest.warned(manifest.load());
        try (var server = connect(Purpose.WORK)) {
            hostKeys.confirm(file.manifest(), server);
            var sealed = manifest.sealed(file, server);
            var run = new RunRequest(
                    sealed.manifest(),
                    sealed.files(),
                    true,
                    false,
                    "schedule of " + console().who(),
                    RunOptions.NONE.withFix(kinds));
            return show(output, action.apply(new Schedules(server), run));
        }
    }

    @Command(
            name = "list",
            description = "List the schedules of all clusters.",
            footer = {"", "Example:", "  kubeone-client schedule list"})
    int list(@Mixin OutputOption output) {
        try (var server = connect(Purpose.LOOK)) {
            var views = new Schedules(server).list();
            return output.answer(views, views.isEmpty() ? List.of("No schedules found.") : ScheduleText.table(views));
        }
    }

    @Command(
            name = "describe",
            description = "Show a schedule and its most recent result.",
            footer = {"", "Example:", "  kubeone-client schedule describe prod"})
    int describe(@Mixin OutputOption output, @Mixin Name cluster) {
        return change(cluster, output, schedule -> {}, "");
    }

    @Command(
            name = "pause",
            description = {"Pause a schedule.", "A run in progress continues."},
            footer = {"", "Example:", "  kubeone-client schedule pause prod --reason 'planned maintenance'"})
    int pause(
            @Mixin OutputOption output,
            @Mixin Name cluster,
            @Option(
                            names = "--reason",
                            defaultValue = "",
                            paramLabel = "TEXT",
                            description = "Reason to record in the schedule.")
                    String reason) {
        return change(cluster, output, schedule -> schedule.pause(note("paused", reason)), "");
    }

    @Command(
            name = "resume",
            description = "Resume a paused schedule.",
            footer = {"", "Example:", "  kubeone-client schedule resume prod"})
    int resume(@Mixin OutputOption output, @Mixin Name cluster) {
        return change(cluster, output, schedule -> schedule.unpause(note("resumed", "")), "");
    }

    @Command(
            name = "trigger",
            description = "Trigger a schedule immediately.",
            footer = {"", "Example:", "  kubeone-client schedule trigger prod"})
    int trigger(@Mixin OutputOption output, @Mixin Name cluster) {
        return change(
                cluster,
                output,
                ScheduleHandle::trigger,
                "Schedule triggered. To watch the run: kubeone-client watch " + cluster.name);
    }

    @Command(
            name = "delete",
            description = {"Delete a schedule.", "A run in progress continues."},
            footer = {"", "Example:", "  kubeone-client schedule delete prod"})
    int delete(@Mixin OutputOption output, @Mixin Name cluster) {
        return change(
                cluster,
                output,
                ScheduleHandle::delete,
                "Deleted the schedule of " + cluster.name + ". If a scheduled run is in progress, it continues.");
    }

    private String note(String what, String reason) {
        return what + " by " + console().who() + (reason.isEmpty() ? "" : ": " + reason);
    }

    /** @param done what to print afterward, or "" for the schedule */
    private int change(Name cluster, OutputOption output, Consumer<ScheduleHandle> change, String done) {
        var name = ClusterName.checked(cluster.name);
        try (var server = connect(Purpose.LOOK)) {
            var schedules = new Schedules(server);
            schedules.with(name, change);
            if (done.isEmpty()) {
                return show(output, schedules.describe(name));
            }
            output.screen().say(done);
            return 0;
        }
    }

    private int show(OutputOption output, ScheduleView view) {
        return output.answer(
                view, new ScheduleText(root().ink(), console().clock().millis()).lines(view));
    }

    static final class Name {
        @Parameters(paramLabel = "CLUSTER", description = "Cluster name.")
        private String name;
    }

    /** The {@code --patch} flag of a schedule. */
    static final class SchedulePatchOption {
        @Option(
                names = "--patch",
                paramLabel = "UPDATES",
                description =
                        "Operating system updates to install after each reconciliation within upgrade.windows: all, "
                                + "security or none (default).")
        private @Nullable Updates updates;

        private enum Updates {
            all,
            security,
            none
        }

        /** Without the flag, returns the options unchanged. */
        RunOptions addTo(RunOptions options) {
            return updates == null
                    ? options
                    : options.and(new RunKind.PatchOptions(updates != Updates.none, updates == Updates.security, 0));
        }
    }
}
