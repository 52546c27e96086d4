package dev.kubeone.client.command;

import dev.kubeone.client.follow.Screen;
import dev.kubeone.client.run.EtcdRequests;
import dev.kubeone.client.server.Purpose;
import dev.kubeone.client.server.Server;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.function.ToIntBiFunction;
import java.util.function.ToIntFunction;
import picocli.CommandLine.Mixin;

/** The flags of commands that send the manifest to a worker and print its result. */
final class QueryOptions extends CommandPart {
    @Mixin
    private ClusterOption manifest;

    @Mixin
    private OutputOption output;

    @Mixin
    private HostKeysOption hostKeys;

    int run(ToIntBiFunction<KubeOneCluster, Server> query) {
        var loaded = manifest.read();
        try (var server = connect(Purpose.WORK)) {
            var sent = manifest.sealed(loaded, server);
            hostKeys.confirm(sent, server);
            return query.applyAsInt(sent, server);
        }
    }

    int etcd(ToIntFunction<EtcdRequests> action) {
        return run((sent, server) -> action.applyAsInt(new EtcdRequests(server, sent)));
    }

    Screen screen() {
        return output.screen();
    }
}
