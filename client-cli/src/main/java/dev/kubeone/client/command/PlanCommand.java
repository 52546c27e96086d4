package dev.kubeone.client.command;

import dev.kubeone.client.follow.PlanPreview;
import dev.kubeone.client.server.Purpose;
import dev.kubeone.manifests.loading.CredentialCheck;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.plan.RunKind;
import java.util.stream.Stream;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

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
final class PlanCommand extends Subcommand {
    private static final String DETAILED = "--detailed-exitcode";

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

    @Option(
            names = DETAILED,
            description = "Exit with 0 if there are no changes, 2 if there are, and 1 on any error, as Terraform does. "
                    + "Plans what apply would do, unless a flag selects another operation.")
    private boolean detailed;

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

        private RunKind kind(RunKind otherwise) {
            if (removeHosts) {
                return RunKind.APPLY;
            }
            if (adopt) {
                return RunKind.ADOPT;
            }
            if (reset) {
                return RunKind.RESET;
            }
            return upgrade ? RunKind.UPGRADE : otherwise;
        }
    }

    @Override
    public Integer call() {
        var file = manifest.load();
        var selected = kind.kind(detailed ? RunKind.APPLY : RunKind.INSTALL);
        if (selected.appliesManifest()) {
            CredentialCheck.requireLongLived(file);
        }
        file.warnings().forEach(this::warn);
        try (var server = connect(Purpose.WORK)) {
            hostKeys.confirm(file.manifest(), server);
            var options = selected.needs(RunKind.Facts.LEAVING_HOSTS)
                    ? RunOptions.of(new RunKind.ApplyOptions(FixOption.all(), kind.removeHosts, false))
                    : RunOptions.NONE;
            return new PlanPreview(selected, output.screen().naming(all), diff)
                    .countingStepsAsDrift(detailed)
                    .run(manifest.sealed(file, server), losses.addTo(options), server);
        }
    }

    /** Translates the exit code of any command line with the flag, because an invalid one must not exit with 2 either. */
    static int exitCode(int usual, String... arguments) {
        if (usual == 0 || Stream.of(arguments).noneMatch(word -> word.matches(DETAILED + "(=(?i:1|t|true))?"))) {
            return usual;
        }
        return usual == FailureKind.DRIFT.exitCode() ? 2 : 1;
    }
}
