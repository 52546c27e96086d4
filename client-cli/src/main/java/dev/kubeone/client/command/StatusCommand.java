package dev.kubeone.client.command;

import dev.kubeone.client.dialogue.HealthDialogue;
import dev.kubeone.client.dialogue.Screen;
import dev.kubeone.client.dialogue.StatusDialogue;
import dev.kubeone.client.server.Purpose;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "status",
        description = {
            "Show the status of the latest runs, or the health of a cluster.",
            "For a run, estimates the remaining time from earlier runs of the same steps.",
            "With -m, -t or -c, checks nodes, control plane, etcd, components and certificates without changing them. "
                    + "Exits with 10 if any is unhealthy, or else with 14 if any could not be checked."
        },
        footer = {"", "Examples:", "  kubeone-client status prod", "  kubeone-client status -m kubeone.yaml"})
final class StatusCommand implements Callable<Integer> {
    @ParentCommand
    private RootCommand root;

    @Mixin
    private ClusterOption manifest;

    @Mixin
    private OutputOption output;

    @Mixin
    private HostKeysOption hostKeys;

    @Option(names = "--all", description = "Show all hosts, even in a large cluster, and all certificates.")
    private boolean all;

    @Parameters(
            index = "0",
            arity = "0..1",
            defaultValue = "",
            paramLabel = "CLUSTER",
            description = "Cluster name. Default: all clusters.")
    private String cluster;

    @Override
    public Integer call() {
        var name = manifest.name(cluster);
        var screen = output.screen(root).naming(all);
        if (name.isEmpty() && manifest.given()) {
            return health(screen);
        }
        var dialogue = new StatusDialogue(screen);
        try (var server = root.servers().open(root.flags(), Purpose.LOOK)) {
            return name.isEmpty() ? dialogue.all(server) : dialogue.run(name, server);
        }
    }

    private int health(Screen screen) {
        var loaded = manifest.read(root.around());
        try (var server = root.servers().open(root.flags(), Purpose.WORK)) {
            var sent = ClusterOption.forWorker(loaded, server, root.around());
            hostKeys.confirm(sent, server, root.around());
            return new HealthDialogue(screen).run(sent, server);
        }
    }
}
