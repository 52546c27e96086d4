package dev.kubeone.client.command;

import dev.kubeone.client.access.ConnectProxy;
import dev.kubeone.client.access.HttpListener;
import dev.kubeone.client.access.ListenAddress;
import dev.kubeone.client.server.HostKind;
import dev.kubeone.model.failure.FailureKind;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "proxy",
        description = {
            "Run an HTTPS proxy to a private API endpoint.",
            "Tunnels HTTP CONNECT requests through a control plane host with this machine's ssh and the manifest's SSH "
                    + "settings. Needs no Temporal server."
        },
        footer = {"", "Example:", "  kubeone-client proxy -m kubeone.yaml"})
final class ProxyCommand extends Subcommand {
    @Mixin
    private ClusterOption manifest;

    @Option(
            names = "--listen",
            defaultValue = "127.0.0.1:8888",
            paramLabel = "HOST:PORT",
            description = "Address to listen on. Default: ${DEFAULT-VALUE}.")
    private String listen;

    @Option(
            names = "--accept-new-host-keys",
            description = "Accept and record unknown SSH host keys. A changed key is always refused.")
    private boolean acceptNewHostKeys;

    @Override
    public Integer call() throws IOException {
        var address = ListenAddress.parse("--listen", listen);
        var cluster = manifest.read().manifest();
        if (HostKind.of(console()) == HostKind.SIMULATED) {
            throw FailureKind.USAGE.error(
                    "start the proxy",
                    cluster.name(),
                    "simulated hosts accept no SSH connections",
                    "unset KUBEONE_HOSTS to use real hosts");
        }
        try (var socket = address.bind();
                var proxy = new ConnectProxy(cluster.controlPlane().hosts(), console(), acceptsNewHostKeys())) {
            proxy.connect();
            Runtime.getRuntime().addShutdownHook(new Thread(() -> close(proxy)));
            if (!socket.getInetAddress().isLoopbackAddress()) {
                warn("the proxy has no authentication, and other machines can use it to reach"
                        + " the cluster's network");
            }
            notice("The proxy runs until you press Ctrl-C. In another terminal, run:");
            console().out().println("export HTTPS_PROXY=" + address.url(socket));
            HttpListener.serve(socket, proxy);
        }
        return 0;
    }

    /** The variable means the same as on a worker. */
    private boolean acceptsNewHostKeys() {
        var setting = console().environment("KUBEONE_ACCEPT_NEW_HOST_KEYS");
        return setting.isEmpty() ? acceptNewHostKeys : setting.equals("true");
    }

    private void close(ConnectProxy proxy) {
        try {
            proxy.close();
        } catch (IOException cause) {
            warn("could not remove the temporary SSH configuration: " + cause.getMessage());
        }
    }
}
