package dev.kubeone.client.command;

import dev.kubeone.client.follow.InteractiveRun;
import dev.kubeone.client.follow.ReleaseWarnings;
import dev.kubeone.client.follow.Screen;
import dev.kubeone.client.server.Purpose;
import dev.kubeone.client.server.Server;
import dev.kubeone.manifests.loading.CredentialCheck;
import dev.kubeone.manifests.loading.ManifestFile;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.plan.RunKind;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Base class for commands that start a run. */
abstract class StartRunCommand extends Subcommand {
    private final RunKind kind;

    @Mixin
    private HostKeysOption hostKeys;

    @Mixin
    private ManifestOption manifest;

    @Mixin
    private OutputOption output;

    @Mixin
    private TimingsOption timings;

    @Option(
            names = {"-y", "--auto-approve"},
            description = "Approve the plan without prompting.")
    private boolean approved;

    @Option(names = "--detach", description = "Exit after the plan is approved. The run continues.")
    private boolean detach;

    StartRunCommand(RunKind kind) {
        this.kind = kind;
    }

    /** Override this if a flag selects another kind of run. */
    RunKind kind() {
        return kind;
    }

    /** Returns the options specific to this kind of run. */
    RunOptions options() {
        return RunOptions.NONE;
    }

    ManifestFile load(ManifestOption option) {
        return option.load();
    }

    /** Rejects invalid flag combinations before the server is contacted. */
    void check() {}

    @Override
    public final Integer call() {
        var screen = output.screen().withTimings(timings.enabled());
        check();
        var file = load(manifest);
        if (kind().appliesManifest()) {
            CredentialCheck.requireLongLived(file);
        }
        file.warnings().forEach(this::warn);
        ReleaseWarnings.of(kind(), file.manifest(), console().clock()).forEach(this::warn);
        var run = new InteractiveRun(kind(), screen, approved(), detach, options());
        if (isKubeOne() && !kind().isOneOff()) {
            run.acceptYes();
        }
        try (var server = connect(Purpose.WORK)) {
            hostKeys.confirm(file.manifest(), server);
            return carryOut(
                    run,
                    screen,
                    manifest.sealed(file, server),
                    server.at(file.manifest().site()));
        }
    }

    /** Executes the run after connecting to the server and returns the exit code. */
    int carryOut(InteractiveRun run, Screen screen, ManifestFile sealed, Server server) {
        return run.run(sealed, server);
    }

    boolean detaches() {
        return detach;
    }

    boolean approved() {
        return approved;
    }
}
