package dev.kubeone.client.dialogue;

import dev.kubeone.client.access.ConnectProxy;
import dev.kubeone.client.access.HttpListener;
import dev.kubeone.client.access.ListenAddress;
import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.server.HostKind;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.io.IOException;

/** Runs the proxy until the process is interrupted. */
public final class ProxyDialogue {
    private final ConsoleContext around;

    public ProxyDialogue(ConsoleContext around) {
        this.around = around;
    }

    public int run(KubeOneCluster manifest, ListenAddress address, boolean acceptNewHostKeys) throws IOException {
        if (HostKind.of(around) == HostKind.SIMULATED) {
            throw new OperatorException(
                    FailureKind.USAGE,
                    "start the proxy",
                    manifest.name(),
                    "simulated hosts accept no SSH connections",
                    "unset KUBEONE_HOSTS to use real hosts");
        }
        try (var socket = address.bind();
                var proxy = new ConnectProxy(manifest.controlPlane().hosts(), around, acceptNewHostKeys)) {
            proxy.connect();
            Runtime.getRuntime().addShutdownHook(new Thread(() -> close(proxy)));
            if (!socket.getInetAddress().isLoopbackAddress()) {
                around.err()
                        .println("warning: the proxy has no authentication, and other machines can use it to reach"
                                + " the cluster's network");
            }
            around.err().println("The proxy runs until you press Ctrl-C. In another terminal, run:");
            around.out().println("export HTTPS_PROXY=" + address.url(socket));
            HttpListener.serve(socket, proxy);
        }
        return 0;
    }

    private void close(ConnectProxy proxy) {
        try {
            proxy.close();
        } catch (IOException cause) {
            around.err().println("warning: could not remove the temporary SSH configuration: " + cause.getMessage());
        }
    }
}
