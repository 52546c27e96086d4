package dev.kubeone.client.command;

import dev.kubeone.client.dialogue.EtcdDialogue;
import dev.kubeone.client.dialogue.Screen;
import dev.kubeone.client.server.Purpose;
import dev.kubeone.client.server.Server;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.function.ToIntFunction;
import picocli.CommandLine.Mixin;

/** The flags of commands that send the manifest to a worker and print its result. */
final class QueryOptions {
    @Mixin
    private ClusterOption manifest;

    @Mixin
    private OutputOption output;

    @Mixin
    private HostKeysOption hostKeys;

    int run(RootCommand root, Query query) {
        var loaded = manifest.read(root.console());
        try (var server = root.connect(Purpose.WORK)) {
            var sent = ClusterOption.forWorker(loaded, server, root);
            hostKeys.confirm(sent, server, root.console());
            return query.run(output.screen(root), server, sent);
        }
    }

    int etcd(RootCommand root, ToIntFunction<EtcdDialogue> action) {
        return run(root, (screen, server, sent) -> action.applyAsInt(new EtcdDialogue(screen, server, sent)));
    }

    interface Query {
        /** Returns the exit code. */
        int run(Screen screen, Server server, KubeOneCluster manifest);
    }
}
