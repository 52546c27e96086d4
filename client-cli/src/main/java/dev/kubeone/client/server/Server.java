package dev.kubeone.client.server;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.workflows.connection.TemporalConnection;
import dev.kubeone.workflows.trust.SigningClient;
import io.temporal.client.WorkflowClient;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/** A Temporal server that answers. */
public final class Server implements AutoCloseable {
    private final WorkflowClient client;
    private final String address;
    private final String webUi;
    private final boolean complete;
    private final String taskQueue;
    private final Runnable end;

    /**
     * @param webUi base address of the Web UI, or "" where it is not known
     * @param complete whether it is a real server; the in-process test server can neither list nor keep runs
     * @param taskQueue of the workers that carry out what is asked for
     * @param end closes the connection
     */
    public Server(
            WorkflowClient client, String address, String webUi, boolean complete, String taskQueue, Runnable end) {
        this.end = end;
        this.client = client;
        this.address = address;
        this.webUi = webUi;
        this.complete = complete;
        this.taskQueue = taskQueue;
    }

    /**
     * @param webUi as above
     * @param around says by {@code KUBEONE_HOSTS} which kind of workers is asked
     */
    public static Server of(TemporalConnection connection, String webUi, ConsoleContext around) {
        return new Server(
                connection.client(),
                connection.address(),
                webUi,
                !connection.isTestServer(),
                HostKind.of(around).queue(),
                connection::close);
    }

    public WorkflowClient client() {
        return client;
    }

    public String address() {
        return address;
    }

    /** The queue of the workers that are asked. */
    public String taskQueue() {
        return taskQueue;
    }

    /** What signs this client's requests; empty for a client without a key. */
    public Optional<SigningClient> signing() {
        return Arrays.stream(client.getOptions().getInterceptors())
                .filter(SigningClient.class::isInstance)
                .map(SigningClient.class::cast)
                .findFirst();
    }

    public boolean complete() {
        return complete;
    }

    /** Where a browser shows the run. */
    public Optional<String> link(String workflowId, String runId) {
        if (webUi.isEmpty()) {
            return Optional.empty();
        }
        var base = webUi.endsWith("/") ? webUi.substring(0, webUi.length() - 1) : webUi;
        return Optional.of(base + "/namespaces/" + encoded(client.getOptions().getNamespace()) + "/workflows/"
                + encoded(workflowId) + "/" + encoded(runId));
    }

    @Override
    public void close() {
        end.run();
    }

    private static String encoded(String part) {
        return URLEncoder.encode(part, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
