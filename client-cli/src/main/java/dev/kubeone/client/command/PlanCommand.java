package dev.kubeone.client.command;

import dev.kubeone.client.dialogue.PlanDialogue;
import dev.kubeone.client.server.Purpose;
import dev.kubeone.manifests.loading.CredentialCheck;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.plan.RunKind;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "plan",
        description = {
            "Show the steps that an install, upgrade, reset or removal of hosts would run.",
            "Includes a time estimate if most steps have run on this cluster before. Does not lock or "
                    + "change the cluster, except that it may run a probe pod on each node."
        },
        footer = {
            "",
            "Examples:",
            "  kubeone-client plan -m kubeone.yaml",
            "  kubeone-client plan -m kubeone.yaml --upgrade -o json"
        })
final class PlanCommand implements Callable<Integer> {
    @ParentCommand
    private RootCommand root;

    @Mixin
    private HostKeysOption hostKeys;

    @Mixin
    private ManifestOption manifest;

    @Mixin
    private OutputOption output;

    @Option(names = "--all", description = "Show all hosts and include steps that are up to date.")
    private boolean all;

    @Option(names = "--diff", description = "Show field-level changes to component and addon objects.")
    private boolean diff;

    @Mixin
    private AcceptLossOption losses;

    @ArgGroup
    private final Kind kind = new Kind();

    /** Mutually exclusive flags that select the operation. The default is an install. */
    static final class Kind {
        @Option(names = "--upgrade", description = "Plan an upgrade to the manifest's version.")
        private boolean upgrade;

        @Option(names = "--reset", description = "Plan a reset, showing what start-reset would remove.")
        private boolean reset;

        @Option(names = "--adopt", description = "Plan the adoption of a cluster that KubeOne or kubeadm made.")
        private boolean adopt;

        @Option(names = "--remove-hosts", description = "Plan an apply that removes or replaces hosts.")
        private boolean removeHosts;

        private RunKind kind() {
            if (removeHosts) {
                return RunKind.APPLY;
            }
            if (adopt) {
                return RunKind.ADOPT;
            }
            if (reset) {
                return RunKind.RESET;
            }
            return upgrade ? RunKind.UPGRADE : RunKind.INSTALL;
        }
    }

    @Override
    public Integer call() {
        var file = manifest.load(root.console());
        if (kind.kind().appliesManifest()) {
            CredentialCheck.requireLongLived(file);
        }
        file.warnings().forEach(warning -> root.console().err().println("warning: " + warning));
        try (var server = root.connect(Purpose.WORK)) {
            hostKeys.confirm(file.manifest(), server, root.console());
            return new PlanDialogue(kind.kind(), output.screen(root).naming(all), diff)
                    .run(
                            manifest.sealed(file, server, root),
                            losses.addTo(kind.removeHosts ? ApplyCommand.REMOVING_HOSTS : RunOptions.NONE),
                            server);
        }
    }
}
