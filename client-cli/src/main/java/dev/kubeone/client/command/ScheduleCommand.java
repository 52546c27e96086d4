package dev.kubeone.client.command;

import dev.kubeone.client.dialogue.ScheduleDialogue;
import dev.kubeone.client.server.Purpose;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.messages.RunRequest;
import java.util.function.ToIntBiFunction;
import java.util.function.ToIntFunction;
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
        description = {
            "Manage scheduled reconciliation.",
            "A schedule periodically compares a cluster with its manifest, repairs the kinds of drift "
                    + "selected by --fix, and reports the rest. It never runs concurrently with another run on the "
                    + "same cluster."
        },
        footer = {"", "Example:", "  kubeone-client schedule create -m kubeone.yaml --every 10m --fix labels,addons"})
final class ScheduleCommand implements Runnable {
    @ParentCommand
    private RootCommand root;

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(),
                "missing subcommand: expected one of create, update, list, describe, pause, resume, trigger, delete");
    }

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
                (dialogue, run) -> dialogue.create(run.with(patch.addTo(run.options())), when));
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
                (dialogue, run) -> dialogue.update(
                        run,
                        stored -> patch.addTo(
                                fix.given() ? stored.withFix(run.options().fix()) : stored),
                        when));
    }

    private int withManifest(
            ManifestOption manifest,
            HostKeysOption hostKeys,
            FixOption fix,
            OutputOption output,
            ToIntBiFunction<ScheduleDialogue, RunRequest> action) {
        root.refuseSudoPrompt();
        var kinds = fix.kinds("none");
        var file = manifest.load(root.console());
        file.warnings().forEach(warning -> root.console().err().println("warning: " + warning));
        try (var server = root.connect(Purpose.WORK)) {
            hostKeys.confirm(file.manifest(), server, root.console());
            var sealed = manifest.sealed(file, server, root);
            var run = new RunRequest(
                    sealed.manifest(),
                    sealed.files(),
                    true,
                    false,
                    "schedule of " + root.console().who(),
                    RunOptions.NONE.withFix(kinds));
            return action.applyAsInt(new ScheduleDialogue(output.screen(root), server), run);
        }
    }

    @Command(
            name = "list",
            description = "List the schedules of all clusters.",
            footer = {"", "Example:", "  kubeone-client schedule list"})
    int list(@Mixin OutputOption output) {
        return with(output, ScheduleDialogue::list);
    }

    @Command(
            name = "describe",
            description = "Show a schedule and its most recent result.",
            footer = {"", "Example:", "  kubeone-client schedule describe prod"})
    int describe(
            @Mixin OutputOption output,
            @Parameters(paramLabel = "CLUSTER", description = "Cluster name.") String cluster) {
        var name = ClusterName.checked(cluster);
        return with(output, dialogue -> dialogue.show(name));
    }

    @Command(
            name = "pause",
            description = {"Pause a schedule.", "A run in progress continues."},
            footer = {"", "Example:", "  kubeone-client schedule pause prod --reason 'planned maintenance'"})
    int pause(
            @Mixin OutputOption output,
            @Parameters(paramLabel = "CLUSTER", description = "Cluster name.") String cluster,
            @Option(
                            names = "--reason",
                            defaultValue = "",
                            paramLabel = "TEXT",
                            description = "Reason to record in the schedule.")
                    String reason) {
        var name = ClusterName.checked(cluster);
        return with(output, dialogue -> dialogue.pause(name, note("paused", reason)));
    }

    @Command(
            name = "resume",
            description = "Resume a paused schedule.",
            footer = {"", "Example:", "  kubeone-client schedule resume prod"})
    int resume(
            @Mixin OutputOption output,
            @Parameters(paramLabel = "CLUSTER", description = "Cluster name.") String cluster) {
        var name = ClusterName.checked(cluster);
        return with(output, dialogue -> dialogue.resume(name, note("resumed", "")));
    }

    @Command(
            name = "trigger",
            description = "Trigger a schedule immediately.",
            footer = {"", "Example:", "  kubeone-client schedule trigger prod"})
    int trigger(
            @Mixin OutputOption output,
            @Parameters(paramLabel = "CLUSTER", description = "Cluster name.") String cluster) {
        var name = ClusterName.checked(cluster);
        return with(output, dialogue -> dialogue.trigger(name));
    }

    @Command(
            name = "delete",
            description = {"Delete a schedule.", "A run in progress continues."},
            footer = {"", "Example:", "  kubeone-client schedule delete prod"})
    int delete(
            @Mixin OutputOption output,
            @Parameters(paramLabel = "CLUSTER", description = "Cluster name.") String cluster) {
        var name = ClusterName.checked(cluster);
        return with(output, dialogue -> dialogue.delete(name));
    }

    private String note(String what, String reason) {
        return what + " by " + root.console().who() + (reason.isEmpty() ? "" : ": " + reason);
    }

    private int with(OutputOption output, ToIntFunction<ScheduleDialogue> action) {
        try (var server = root.connect(Purpose.LOOK)) {
            return action.applyAsInt(new ScheduleDialogue(output.screen(root), server));
        }
    }
}
