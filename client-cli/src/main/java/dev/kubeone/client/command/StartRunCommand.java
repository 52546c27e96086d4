package dev.kubeone.client.command;

import dev.kubeone.client.compat.Dialect;
import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.dialogue.ReleaseWarnings;
import dev.kubeone.client.dialogue.RunDialogue;
import dev.kubeone.client.dialogue.Screen;
import dev.kubeone.client.server.Purpose;
import dev.kubeone.client.server.Server;
import dev.kubeone.manifests.loading.CredentialCheck;
import dev.kubeone.manifests.loading.ManifestFile;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.plan.RunKind;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Base class for commands that start a run. */
abstract class StartRunCommand implements Callable<Integer> {
    private final RunKind kind;

    @Spec
    private CommandSpec spec;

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

    ManifestFile load(ManifestOption option, ConsoleContext console) {
        return option.load(console);
    }

    /** Rejects invalid flag combinations before the server is contacted. */
    void check() {}

    @Override
    public final Integer call() {
        var root = root();
        var screen = timings.applyTo(output.screen(root));
        check();
        var file = load(manifest, root.console());
        if (kind().appliesManifest()) {
            CredentialCheck.requireLongLived(file);
        }
        file.warnings().forEach(warning -> root.console().err().println("warning: " + warning));
        ReleaseWarnings.of(kind(), file.manifest(), root.console().clock())
                .forEach(warning -> root.console().err().println("warning: " + warning));
        var dialogue = new RunDialogue(kind(), screen, approved(), detach, options());
        if (root.dialect() == Dialect.KUBEONE && !kind().isOneOff()) {
            dialogue.acceptYes();
        }
        try (var server = root.connect(Purpose.WORK)) {
            hostKeys.confirm(file.manifest(), server, root.console());
            return carryOut(
                    dialogue,
                    screen,
                    manifest.sealed(file, server, root),
                    server.at(file.manifest().site()));
        }
    }

    /** Executes the run after connecting to the server and returns the exit code. */
    int carryOut(RunDialogue dialogue, Screen screen, ManifestFile sealed, Server server) {
        return dialogue.run(sealed, server);
    }

    RootCommand root() {
        return (RootCommand) spec.root().userObject();
    }

    boolean detaches() {
        return detach;
    }

    boolean approved() {
        return approved;
    }
}
