package dev.kubeone.client.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kubeone.client.compat.Dialect;
import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.local.BundledTemporal;
import dev.kubeone.client.run.WorkerKeys;
import dev.kubeone.client.server.NamedServer;
import dev.kubeone.client.server.Purpose;
import dev.kubeone.client.server.Server;
import dev.kubeone.client.server.ServerAccess;
import dev.kubeone.client.server.ServerFlags;
import dev.kubeone.client.terminal.Colors;
import dev.kubeone.client.terminal.Question;
import dev.kubeone.client.text.CommandHints;
import dev.kubeone.manifests.loading.ManifestFile;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.PackageSources;
import dev.kubeone.model.secret.SudoPasswords;
import dev.kubeone.workflows.contract.StartCommand;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** The top-level command, which defines the global flags. */
@Command(
        name = RootCommand.NAME,
        versionProvider = ProductVersion.class,
        synopsisSubcommandLabel = "COMMAND",
        description = "Install and maintain highly available Kubernetes clusters over SSH with durable Temporal "
                + "workflows.",
        footer = {
            "",
            "Examples:",
            "  kubeone-client validate -m kubeone.yaml",
            "  kubeone-client apply -m kubeone.yaml",
            "",
            "To try the commands without hosts, set KUBEONE_HOSTS=simulated.",
            "Run 'kubeone-client COMMAND --help' for more information about a command.",
            "",
            "Exit codes: 0 success or nothing to do, 1 internal error, 2 usage error, 10-18 failure by kind,",
            "20 partially completed, 21 refused by a guard, 22 locked by another run, 23 waiting for a decision,",
            "24 canceled, 25 drift found or manifests differ, 130 detached with Ctrl-C (the run continues)."
        })
public final class RootCommand implements Runnable {
    /** The name of the executable. */
    public static final String NAME = "kubeone-client";

    private static final String ASK_SUDO_PASSWORD = CommandHints.ASK_SUDO_PASSWORD;

    private final Dialect dialect;
    private final ConsoleContext console;
    private final ServerAccess servers;

    @Spec
    private CommandSpec spec;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Show this help.")
    @SuppressWarnings("UnusedVariable") // handled by picocli
    private boolean help;

    @Option(
            names = {"-V", "--version"},
            versionHelp = true,
            description = "Show the version.")
    @SuppressWarnings("UnusedVariable") // handled by picocli
    private boolean version;

    @Option(
            names = "--address",
            scope = ScopeType.INHERIT,
            defaultValue = "",
            paramLabel = "HOST:PORT",
            description = "Temporal server address. Default: TEMPORAL_ADDRESS, temporal.toml, or local mode.")
    private String address;

    @Option(
            names = "--namespace",
            scope = ScopeType.INHERIT,
            defaultValue = "",
            paramLabel = "NAME",
            description = "Temporal namespace. Default: TEMPORAL_NAMESPACE, or \"default\".")
    private String namespace;

    @Option(
            names = "--profile",
            scope = ScopeType.INHERIT,
            defaultValue = "",
            paramLabel = "NAME",
            description = "Profile in temporal.toml. Default: TEMPORAL_PROFILE.")
    private String profile;

    @Option(
            names = ASK_SUDO_PASSWORD,
            scope = ScopeType.INHERIT,
            description = "Prompt for the sudo password of hosts that have no sudoPassword.")
    private boolean askSudoPassword;

    private @Nullable String sudoPassword;

    @Option(
            names = "--no-color",
            scope = ScopeType.INHERIT,
            description = "Disable colored output. Equivalent to setting NO_COLOR.")
    private boolean noColor;

    @Option(
            names = {"-d", "--debug"},
            scope = ScopeType.INHERIT,
            description = "Print stack traces and library logs to standard error.")
    private boolean debug;

    @Option(
            names = {"-v", "--verbose"},
            scope = ScopeType.INHERIT,
            description = "List all hosts, bookkeeping steps, and the steps that are up to date.")
    private boolean verbose;

    @Option(
            names = {"-l", "--log-format"},
            scope = ScopeType.INHERIT,
            paramLabel = "text|json",
            description = "With json, write messages and progress to standard error as JSON lines.")
    @SuppressWarnings("UnusedVariable") // applied by MessageStreams
    private LogFormat logFormat;

    enum LogFormat {
        text,
        json
    }

    RootCommand(Dialect dialect, ConsoleContext console, ServerAccess servers) {
        this.dialect = dialect;
        this.console = console;
        this.servers = servers;
    }

    @Override
    public void run() {
        if (dialect == Dialect.KUBEONE) {
            spec.commandLine().usage(console.out());
            return;
        }
        spec.commandLine().usage(console.err());
        throw new ParameterException(spec.commandLine(), "missing command");
    }

    CommandLine running() {
        var commands = spec.commandLine().getParseResult().asCommandLineList();
        return commands.get(commands.size() - 1);
    }

    Dialect dialect() {
        return dialect;
    }

    boolean verbose() {
        return verbose;
    }

    ConsoleContext console() {
        return console;
    }

    Server connect(Purpose purpose) {
        var flags = new ServerFlags(address, namespace, profile);
        bundle().filter(any -> !new NamedServer(console).isConfigured(flags))
                .ifPresent(bundle -> new BundledTemporal(console).installIfMissing(bundle));
        return servers.open(flags, purpose);
    }

    /** Returns the bundle of the manifest that the running command has read. */
    private Optional<PackageSources.Bundle> bundle() {
        return Stream.iterate(spec.commandLine().getParseResult(), Objects::nonNull, parsed -> parsed.subcommand())
                .flatMap(parsed -> parsed.commandSpec().mixins().values().stream())
                .flatMap(mixin ->
                        mixin.userObject() instanceof ManifestOption option ? option.bundle().stream() : Stream.empty())
                .findFirst();
    }

    /** Adds the sudo password if the operator wants to be prompted for it, and seals the manifest's secrets for the worker. */
    ManifestFile sealed(ManifestFile file, String workerKey, Server server) {
        return WorkerKeys.sealed(sudoPassword().map(file::withSudoPassword).orElse(file), workerKey, server, console);
    }

    /** Adds that password to a manifest that the worker has stored. */
    KubeOneCluster withSudoPassword(KubeOneCluster stored, Server server) {
        return sudoPassword()
                .map(typed -> WorkerKeys.sealer(stored, "", server, console).apply(typed.getBytes(UTF_8)))
                .map(value -> SudoPasswords.withPrompted(stored, value))
                .orElse(stored);
    }

    /** Prompts only once. */
    private Optional<String> sudoPassword() {
        if (askSudoPassword && sudoPassword == null) {
            sudoPassword = Question.secret(console, "sudo password");
        }
        return Optional.ofNullable(sudoPassword);
    }

    /** @throws OperatorException of kind USAGE if the operator wants to type a password for a schedule */
    void refuseSudoPrompt() {
        if (askSudoPassword) {
            throw FailureKind.USAGE.error(
                    "store the schedule",
                    "",
                    "a password from " + ASK_SUDO_PASSWORD + " is not stored, so no firing could use it",
                    "set sudoPassword to env:NAME or file:PATH for each host that needs one, and omit the flag");
        }
    }

    Colors ink() {
        return Colors.of(console, noColor);
    }

    /** Returns hints that repeat the parsed command's arguments and its server. */
    CommandHints hints() {
        var parsed = spec.commandLine().getParseResult();
        // The fields are null if the command line could not be parsed.
        var server = Stream.of(
                        List.of("--profile", Objects.toString(profile, "")),
                        List.of("--address", Objects.toString(address, "")),
                        List.of("--namespace", Objects.toString(namespace, "")))
                .filter(flag -> !flag.get(1).isEmpty())
                .flatMap(List::stream)
                .toList();
        return new CommandHints(
                parsed == null ? StartCommand.UNKNOWN : ParsedCommand.of(parsed, dialect, console.directory()),
                askSudoPassword
                        ? Stream.concat(server.stream(), Stream.of(ASK_SUDO_PASSWORD))
                                .toList()
                        : server,
                console.directory());
    }

    boolean debug() {
        return debug;
    }
}
