package dev.kubeone.client.command;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/** All commands by their names, in the order of the help. Only those that a command line can mean are made. */
final class Commands {
    private static final Map<String, Supplier<Object>> ALL = new LinkedHashMap<>();

    static {
        ALL.put("apply", ApplyCommand::new);
        ALL.put("start-install", StartInstallCommand::new);
        ALL.put("start-upgrade", StartUpgradeCommand::new);
        ALL.put("start-reset", StartResetCommand::new);
        ALL.put("reconcile", ReconcileCommand::new);
        ALL.put("drift", DriftCommand::new);
        ALL.put("schedule", ScheduleCommand::new);
        ALL.put("plan", PlanCommand::new);
        ALL.put("rehearse", RehearseCommand::new);
        ALL.put("status", StatusCommand::new);
        ALL.put("watch", WatchCommand::new);
        ALL.put("kubeconfig", KubeconfigCommand::new);
        ALL.put("machines", MachinesCommand::new);
        ALL.put("machinedeployments", MachineDeploymentsCommand::new);
        ALL.put("key", KeyCommand::new);
        ALL.put("sign", SignCommand::new);
        ALL.put("approve", ApproveCommand::new);
        ALL.put("pause", PauseCommand::new);
        ALL.put("resume", ResumeCommand::new);
        ALL.put("retry", RetryCommand::new);
        ALL.put("skip", SkipCommand::new);
        ALL.put("force", ForceCommand::new);
        ALL.put("set", SetCommand::new);
        ALL.put("cancel", CancelCommand::new);
        ALL.put("list", ListCommand::new);
        ALL.put("history", HistoryCommand::new);
        ALL.put("init", InitCommand::new);
        ALL.put("validate", ValidateCommand::new);
        ALL.put("addons", AddonsCommand::new);
        ALL.put("config", ConfigCommand::new);
        ALL.put("mirror-images", MirrorImagesCommand::new);
        ALL.put("version", VersionCommand::new);
        ALL.put("completion", CompletionCommand::new);
        ALL.put("local", LocalCommand::new);
    }

    private Commands() {}

    static List<Object> all() {
        return ALL.values().stream().map(Supplier::get).toList();
    }

    /** Those whose names are among the words; all where there is none, or the one that tells of all others. */
    static List<Object> in(String... words) {
        var named = Arrays.stream(words).filter(ALL::containsKey).distinct().toList();
        return named.isEmpty() || named.contains("completion")
                ? all()
                : named.stream()
                        .map(name -> Objects.requireNonNull(ALL.get(name), "only names of commands are left")
                                .get())
                        .toList();
    }
}
