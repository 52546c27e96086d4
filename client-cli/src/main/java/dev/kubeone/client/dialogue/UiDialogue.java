package dev.kubeone.client.dialogue;

import dev.kubeone.client.access.Browser;
import dev.kubeone.client.access.HttpListener;
import dev.kubeone.client.access.ListenAddress;
import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.server.Server;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.workflows.contract.Names;
import java.io.IOException;

/** Prints and opens the address of the Temporal Web UI. */
public final class UiDialogue {
    private final ConsoleContext around;
    private final boolean browser;

    /** @param browser whether to open the address in a browser */
    public UiDialogue(ConsoleContext around, boolean browser) {
        this.around = around;
        this.browser = browser;
    }

    /**
     * Returns the page that lists a cluster's runs.
     *
     * @param cluster "" for all workflows
     */
    public static String page(Server server, String cluster) {
        var query = cluster.isEmpty() ? "" : "WorkflowId=\"" + Names.clusterWorkflow(cluster) + "\"";
        return server.listLink(query)
                .orElseThrow(() -> new OperatorException(
                        FailureKind.USAGE,
                        "find the Web UI",
                        server.address(),
                        server.complete() ? "its address is unknown" : "the in-memory test server has none",
                        server.complete()
                                ? "set KUBEONE_WEB_UI, for example to https://temporal.example.com"
                                : "install the temporal CLI, then run: kubeone-client local stop"));
    }

    public int show(String page) {
        around.out().println(page);
        if (browser) {
            Browser.open(page, around);
        }
        return 0;
    }

    /** Also redirects requests from a local address to the page, until the process is interrupted. */
    public int redirect(String page, ListenAddress address) throws IOException {
        try (var socket = address.bind()) {
            around.err().println(address.url(socket) + " redirects to the Web UI until you press Ctrl-C.");
            show(page);
            HttpListener.serve(
                    socket, (request, client) -> HttpListener.respond(client, "302 Found", page, "Location: " + page));
        }
        return 0;
    }
}
