package dev.kubeone.client.command;

import dev.kubeone.client.access.ListenAddress;
import dev.kubeone.client.dialogue.UiDialogue;
import dev.kubeone.client.server.Purpose;
import java.io.IOException;
import java.nio.file.Files;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "ui",
        description = {
            "Open a cluster's runs in the Temporal Web UI.",
            "Prints the address, and opens it on a desktop. Without a cluster name or a manifest, shows all workflows."
        },
        footer = {"", "Example:", "  kubeone-client ui prod"})
final class UiCommand implements Callable<Integer> {
    @ParentCommand
    private RootCommand root;

    @Parameters(
            index = "0",
            arity = "0..1",
            defaultValue = "",
            paramLabel = "CLUSTER",
            description = "Cluster name. Default: the name in the manifest.")
    private String cluster;

    @Mixin
    private ClusterOption manifest;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "Keep running, and redirect http://127.0.0.1:PORT to the Web UI.")
    private @Nullable Integer port;

    @Option(names = "--no-browser", description = "Only print the address.")
    private boolean noBrowser;

    @Override
    public Integer call() throws IOException {
        var address = port == null ? null : ListenAddress.parse("--port", "127.0.0.1:" + port);
        var name = name();
        String page;
        try (var server = root.servers().open(root.flags(), Purpose.LOOK)) {
            page = UiDialogue.page(server, name);
        }
        var dialogue = new UiDialogue(root.around(), !noBrowser);
        return address == null ? dialogue.show(page) : dialogue.redirect(page, address);
    }

    private String name() {
        var name = manifest.name(cluster);
        var hasManifest =
                manifest.given() || Files.exists(root.around().directory().resolve(ClusterOption.DEFAULT));
        return name.isEmpty() && hasManifest
                ? manifest.read(root.around()).manifest().name()
                : name;
    }
}
