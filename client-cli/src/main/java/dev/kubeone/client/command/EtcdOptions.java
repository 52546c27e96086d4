package dev.kubeone.client.command;

import dev.kubeone.client.dialogue.EtcdDialogue;
import dev.kubeone.client.server.Purpose;
import java.util.function.ToIntFunction;
import picocli.CommandLine.Mixin;

/** The flags of the {@code etcd} subcommands that send a request to a worker and print its result. */
final class EtcdOptions {
    @Mixin
    private ClusterOption manifest;

    @Mixin
    private OutputOption output;

    @Mixin
    private HostKeysOption hostKeys;

    int run(RootCommand root, ToIntFunction<EtcdDialogue> action) {
        var loaded = manifest.read(root.around());
        try (var server = root.servers().open(root.flags(), Purpose.WORK)) {
            var sent = ClusterOption.forWorker(loaded, server, root.around());
            hostKeys.confirm(sent, server, root.around());
            return action.applyAsInt(new EtcdDialogue(output.screen(root), server, sent));
        }
    }
}
