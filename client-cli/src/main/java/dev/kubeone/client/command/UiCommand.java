package dev.kubeone.client.command;

import dev.kubeone.client.access.Browser;
import dev.kubeone.client.access.HttpListener;
import dev.kubeone.client.access.ListenAddress;
import dev.kubeone.client.server.Purpose;
import dev.kubeone.client.server.Server;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.workflows.contract.Names;
import java.io.IOException;
import java.nio.file.Files;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "ui",
        description = {
            "Open a cluster's runs in the Temporal Web UI.",
            "Prints the address, and opens it on a desktop. Without a cluster name or a manifest, shows all workflows."
        },
        footer = {"", "Example:", "  kubeone-client ui prod"})
final class UiCommand extends Subcommand {
    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "CLUSTER",
            description = "Cluster name. Default: the name in the manifest.")
    private String cluster = "";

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
        try (var server = connect(Purpose.LOOK)) {
            page = page(server, name);
        }

        return address == null ? show(page) : redirect(page, address);
    }

    private String name() {
        var name = manifest.name(cluster);
        var hasManifest = manifest.given() || Files.exists(console().directory().resolve(ClusterOption.DEFAULT));
        return name.isEmpty() && hasManifest ? manifest.read().manifest().name() : name;
    }

    /**
     * Returns the page that lists a cluster's runs.
     *
     * @param cluster "" for all workflows
     */
    private static String page(Server server, String cluster) {
        var query = cluster.isEmpty() ? "" : "WorkflowId=\"" + Names.clusterWorkflow(cluster) + "\"";
        return server.listLink(query)
                .orElseThrow(() -> FailureKind.USAGE.error(
                        "find the Web UI",
                        server.address(),
                        server.complete() ? "its address is unknown" : "the in-memory test server has none",
                        server.complete()
                                ? "set KUBEONE_WEB_UI, for example to https://temporal.example.com"
                                : "install the temporal CLI, then run: kubeone-client local stop"));
    }

    private int show(String page) {
        console().out().println(page);
        if (!noBrowser) {
            Browser.open(page, console());
        }
        return 0;
    }

    /** Also redirects requests from a local address to the page, until the process is interrupted. */
    private int redirect(String page, ListenAddress address) throws IOException {
        try (var socket = address.bind()) {
            notice(address.url(socket) + " redirects to the Web UI until you press Ctrl-C.");
            show(page);
            HttpListener.serve(
                    socket, (request, client) -> HttpListener.respond(client, "302 Found", page, "Location: " + page));
        }
        return 0;
    }
}
