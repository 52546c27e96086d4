package dev.kubeone.client.command;

import dev.kubeone.client.access.ListenAddress;
import dev.kubeone.client.dialogue.ProxyDialogue;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "proxy",
        description = {
            "Run an HTTPS proxy to a private API endpoint.",
            "Tunnels HTTP CONNECT requests through a control plane host with this machine's ssh and the manifest's SSH "
                    + "settings. Needs no Temporal server."
        },
        footer = {"", "Example:", "  kubeone-client proxy -m kubeone.yaml"})
final class ProxyCommand implements Callable<Integer> {
    @ParentCommand
    private RootCommand root;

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
        return new ProxyDialogue(root.around())
                .run(manifest.read(root.around()).manifest(), address, acceptsNewHostKeys());
    }

    /** The variable means the same as on a worker. */
    private boolean acceptsNewHostKeys() {
        var setting = root.around().environment("KUBEONE_ACCEPT_NEW_HOST_KEYS");
        return setting.isEmpty() ? acceptNewHostKeys : setting.equals("true");
    }
}
