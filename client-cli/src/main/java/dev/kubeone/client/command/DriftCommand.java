package dev.kubeone.client.command;

import dev.kubeone.client.follow.PlanPreview;
import dev.kubeone.client.run.Kubeconfigs;
import dev.kubeone.client.run.Runs;
import dev.kubeone.client.server.Purpose;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.workflows.contract.StartCommand;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "drift",
        description = {
            "Show how a running cluster differs from its manifest.",
            "Reports the actual and desired state of each difference, when it appeared, and how it would "
                    + "be repaired. Runs a probe pod on each node, but makes no other changes and does not lock the "
                    + "cluster. Exits with 25 if there is drift, or 21 if a blocker must be resolved first."
        },
        footer = {"", "Example:", "  kubeone-client drift prod -o json"})
final class DriftCommand extends Subcommand {
    /** For the hints about a cluster whose latest run does not name its manifest. */
    private static final StartCommand ANY_MANIFEST = new StartCommand(false, List.of("drift"), List.of("-m", "FILE"));

    @Mixin
    private HostKeysOption hostKeys;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "CLUSTER",
            description = "Cluster to compare with the last manifest that ran. If omitted, -m is used.")
    private String cluster = "";

    @Mixin
    private ManifestOption manifest;

    @Mixin
    private OutputOption output;

    @Override
    public Integer call() {
        var name = cluster.isEmpty() ? "" : ClusterName.checked(cluster);
        var file = name.isEmpty() ? manifest.load() : null;
        try (var server = connect(Purpose.WORK)) {
            var who = console().who();
            var screen = output.screen();
            RunRequest request;
            if (file == null) {
                var latest = new Kubeconfigs(server).requestOf(name);
                screen = screen.about(new Runs(server)
                        .commandOf(name)
                        .filter(started -> !started.manifest().isEmpty())
                        .orElse(ANY_MANIFEST));
                var stored = root().withSudoPassword(latest.manifest(), server);
                request = new RunRequest(stored, latest.files(), false, true, who, RunOptions.NONE);
            } else {
                var sealed = manifest.sealed(file, server);
                request = new RunRequest(sealed.manifest(), sealed.files(), false, true, who, RunOptions.NONE);
            }
            hostKeys.confirm(request.manifest(), server);
            return new PlanPreview(RunKind.RECONCILE, screen).run(request, server);
        }
    }
}
