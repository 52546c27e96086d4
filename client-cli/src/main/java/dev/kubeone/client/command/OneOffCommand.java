package dev.kubeone.client.command;

import dev.kubeone.client.follow.InteractiveRun;
import dev.kubeone.client.follow.PlanPreview;
import dev.kubeone.client.follow.Screen;
import dev.kubeone.client.server.Server;
import dev.kubeone.manifests.loading.ManifestFile;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.plan.RunKind;
import picocli.CommandLine.Option;

/** Base class for commands whose run is an action, not a change of the manifest. */
abstract class OneOffCommand extends StartRunCommand {

    @Option(names = "--dry-run", description = "Only show the plan.")
    private boolean dryRun;

    OneOffCommand(RunKind kind) {
        super(kind);
    }

    /** Distinguishes this request from earlier ones with the same arguments. */
    long now() {
        return console().clock().millis();
    }

    @Override
    int carryOut(InteractiveRun run, Screen screen, ManifestFile sealed, Server server) {
        if (!dryRun) {
            return run.run(sealed, server);
        }
        var request = new RunRequest(
                sealed.manifest(), sealed.files(), false, true, screen.console().who(), options());
        return new PlanPreview(kind(), screen).run(request, server);
    }
}
