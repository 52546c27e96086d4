package dev.kubeone.client.command;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Registry of top-level commands, in help order. Commands are created lazily to keep startup fast. */
final class Commands {
    private static final Map<String, Supplier<Object>> ALL = new LinkedHashMap<>();

    /** Help headings, keyed by the position of their first command in {@link #ALL}. */
    private static final NavigableMap<Integer, String> HEADINGS = new TreeMap<>();

    static {
        heading("Getting started");
        ALL.put("init", InitCommand::new);
        ALL.put("validate", ValidateCommand::new);
        ALL.put("apply", ApplyCommand::new);
        ALL.put("kubeconfig", KubeconfigCommand::new);

        heading("Cluster lifecycle");
        ALL.put("plan", PlanCommand::new);
        ALL.put("rehearse", RehearseCommand::new);
        ALL.put("start-install", StartInstallCommand::new);
        ALL.put("start-upgrade", StartUpgradeCommand::new);
        ALL.put("start-reset", StartResetCommand::new);
        ALL.put("fleet", FleetCommand::new);
        ALL.put("single-node", SingleNodeCommand::new);

        heading("Cluster maintenance");
        ALL.put("drift", DriftCommand::new);
        ALL.put("reconcile", ReconcileCommand::new);
        ALL.put("patch", PatchCommand::new);
        ALL.put("reboot", RebootCommand::new);
        ALL.put("schedule", ScheduleCommand::new);
        ALL.put("etcd", EtcdCommand::new);
        ALL.put("backup", BackupCommand::new);
        ALL.put("restore", RestoreCommand::new);
        ALL.put("certificates", CertificatesCommand::new);
        ALL.put("rotate", RotateCommand::new);
        ALL.put("machines", MachinesCommand::new);
        ALL.put("machinedeployments", MachineDeploymentsCommand::new);
        ALL.put("proxy", ProxyCommand::new);

        heading("Inspecting runs");
        ALL.put("list", ListCommand::new);
        ALL.put("status", StatusCommand::new);
        ALL.put("watch", WatchCommand::new);
        ALL.put("history", HistoryCommand::new);
        ALL.put("ui", UiCommand::new);
        ALL.put("support-bundle", SupportBundleCommand::new);

        heading("Controlling runs");
        ALL.put("approve", ApproveCommand::new);
        ALL.put("pause", PauseCommand::new);
        ALL.put("resume", ResumeCommand::new);
        ALL.put("retry", RetryCommand::new);
        ALL.put("skip", SkipCommand::new);
        ALL.put("force", ForceCommand::new);
        ALL.put("set", SetCommand::new);
        ALL.put("cancel", CancelCommand::new);

        heading("Manifests and images");
        ALL.put("config", ConfigCommand::new);
        ALL.put("addons", AddonsCommand::new);
        ALL.put("bundle", BundleCommand::new);
        ALL.put("mirror-images", MirrorImagesCommand::new);

        heading("Access control");
        ALL.put("key", KeyCommand::new);
        ALL.put("sign", SignCommand::new);

        heading("Other commands");
        ALL.put("local", LocalCommand::new);
        ALL.put("completion", CompletionCommand::new);
        ALL.put("version", VersionCommand::new);
    }

    private Commands() {}

    /** Starts a help group, which contains every command registered before the next heading. */
    private static void heading(String title) {
        HEADINGS.put(ALL.size(), title);
    }

    /** Returns the command names under each help heading, without creating any command. */
    static Map<String, List<String>> groups() {
        var names = List.copyOf(ALL.keySet());
        var groups = new LinkedHashMap<String, List<String>>();
        HEADINGS.forEach((first, title) -> groups.put(
                title, names.subList(first, Objects.requireNonNullElse(HEADINGS.higherKey(first), names.size()))));
        return groups;
    }

    static Optional<Supplier<Object>> named(String name) {
        return Optional.ofNullable(ALL.get(name));
    }

    static List<Object> all() {
        return ALL.values().stream().map(Supplier::get).toList();
    }

    /**
     * Creates the commands named in the arguments, or all commands if there are none or {@code completion} is named.
     */
    static List<Object> in(String... words) {
        var named = Arrays.stream(words).filter(ALL::containsKey).distinct().toList();
        return named.isEmpty() || named.contains("completion")
                ? all()
                : named.stream()
                        .map(name -> Objects.requireNonNull(ALL.get(name), "names were filtered to registered commands")
                                .get())
                        .toList();
    }
}
