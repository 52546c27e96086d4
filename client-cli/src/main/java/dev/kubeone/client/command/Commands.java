package dev.kubeone.client.command;

import java.lang.reflect.AnnotatedElement;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/** The top-level commands, in help order. Each is a class or a static method, whose flags are read only if it is needed. */
final class Commands {
    private static final Map<String, AnnotatedElement> ALL = new LinkedHashMap<>();
    private static final Map<String, List<String>> GROUPS = new LinkedHashMap<>();

    static {
        group("Getting started", InitCommand.class, ValidateCommand.class, ApplyCommand.class, KubeconfigCommand.class);
        group(
                "Cluster lifecycle",
                PlanCommand.class,
                RehearseCommand.class,
                StartInstallCommand.class,
                StartUpgradeCommand.class,
                StartResetCommand.class,
                FleetCommand.class,
                SingleNodeCommand.class);
        group(
                "Cluster maintenance",
                DriftCommand.class,
                ReconcileCommand.class,
                PatchCommand.class,
                RebootCommand.class,
                ScheduleCommand.class,
                EtcdCommand.class,
                BackupCommand.class,
                RestoreCommand.class,
                CertificatesCommand.class,
                RotateCommand.class,
                MachinesCommand.class,
                MachineDeploymentsCommand.class,
                ProxyCommand.class);
        group(
                "Inspecting runs",
                ListCommand.class,
                StatusCommand.class,
                WatchCommand.class,
                HistoryCommand.class,
                UiCommand.class,
                SupportBundleCommand.class);
        group(
                "Controlling runs",
                ApproveCommand.class,
                RunDecisions.named("pause"),
                RunDecisions.named("resume"),
                RunDecisions.named("retry"),
                RunDecisions.named("skip"),
                RunDecisions.named("force"),
                SetCommand.class,
                RunDecisions.named("cancel"));
        group(
                "Manifests and images",
                ConfigCommand.class,
                AddonsCommand.class,
                BundleCommand.class,
                MirrorImagesCommand.class);
        group("Access control", KeyCommand.class, SignCommand.class);
        group("Other commands", LocalCommand.class, CompletionCommand.class, VersionCommand.class);
    }

    private Commands() {}

    private static void group(String heading, AnnotatedElement... commands) {
        Stream.of(commands).forEach(command -> ALL.put(name(command), command));
        GROUPS.put(heading, Stream.of(commands).map(Commands::name).toList());
    }

    private static String name(AnnotatedElement command) {
        return command.getAnnotation(Command.class).name();
    }

    /** Returns the command names under each help heading. */
    static Map<String, List<String>> groups() {
        return Collections.unmodifiableMap(GROUPS);
    }

    static Map<String, AnnotatedElement> all() {
        return Collections.unmodifiableMap(ALL);
    }
}
