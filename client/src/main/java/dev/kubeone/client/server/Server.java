package dev.kubeone.client.server;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.workflows.connection.Pollers;
import dev.kubeone.workflows.connection.TemporalConnection;
import dev.kubeone.workflows.contract.Names;
import dev.kubeone.workflows.trust.SigningClient;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.client.WorkflowClient;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** An open connection to a Temporal server. */
public final class Server implements AutoCloseable {
    private final WorkflowClient client;
    private final String address;
    private final String webUi;
    private final boolean complete;
    private final String taskQueue;
    private final Runnable end;
    private final @Nullable LocalWorkers local;

    /**
     * @param webUi the base address of the Web UI, or "" if unknown
     * @param complete false for the in-process test server, which cannot list or persist runs
     * @param taskQueue the task queue of the workers that handle requests
     * @param end closes the connection
     */
    public Server(
            WorkflowClient client, String address, String webUi, boolean complete, String taskQueue, Runnable end) {
        this(client, address, webUi, complete, taskQueue, end, null);
    }

    private Server(
            WorkflowClient client,
            String address,
            String webUi,
            boolean complete,
            String taskQueue,
            Runnable end,
            @Nullable LocalWorkers local) {
        this.local = local;
        this.end = end;
        this.client = client;
        this.address = address;
        this.webUi = webUi;
        this.complete = complete;
        this.taskQueue = taskQueue;
    }

    /** Wraps a connection and selects the task queue based on {@code KUBEONE_HOSTS}. */
    public static Server of(TemporalConnection connection, String webUi, ConsoleContext console) {
        return new Server(
                connection.client(),
                connection.address(),
                webUi,
                !connection.isTestServer(),
                HostKind.of(console).queue(),
                connection::close);
    }

    /** Returns the same connection, marked as that of local mode. */
    public Server inLocalMode(LocalWorkers workers) {
        return new Server(client, address, webUi, complete, taskQueue, end, workers);
    }

    /** The workers of local mode, which nothing but a client restarts. */
    public interface LocalWorkers {
        /** Restarts the server and the worker if they have died. */
        void restartIfDead(Runnable beforePrinting);

        /** Keeps doing that while the calling thread is blocked. */
        <T> T restartingWhile(Supplier<T> waiting);

        /** Reads their public key, without the server. */
        String publicKeyset();

        /** @throws OperatorException of kind CREDENTIALS if another process has completed a task of the request */
        void requireOwn(WorkflowExecution request);
    }

    /** Empty outside local mode. */
    public Optional<LocalWorkers> localWorkers() {
        return Optional.ofNullable(local);
    }

    /**
     * For commands that wait for a worker or the server. Does nothing outside local mode.
     *
     * @param beforePrinting ends a progress display
     */
    public void restartDeadWorker(Runnable beforePrinting) {
        if (local != null) {
            local.restartIfDead(beforePrinting);
        }
    }

    /** Like {@link #restartDeadWorker}, for a call that blocks. */
    public <T> T await(Supplier<T> waiting) {
        return local == null ? waiting.get() : local.restartingWhile(waiting);
    }

    /**
     * Returns the same connection, for the workers of a site.
     *
     * @param site "" for the workers without one
     * @throws OperatorException of kind USAGE in local mode, where a request to a site would wait forever
     */
    public Server at(String site) {
        if (local() && !site.isEmpty()) {
            throw FailureKind.USAGE.error(
                    "find the workers of site " + site,
                    "",
                    "local mode has no sites",
                    "set TEMPORAL_ADDRESS to the server that the site's workers use, or remove the field site");
        }
        return new Server(client, address, webUi, complete, Names.atSite(taskQueue, site), end, local);
    }

    /** Whether a run or schedule on that task queue is for this client's kind of hosts, real or simulated. */
    public boolean sameHosts(String queue) {
        return HostKind.ofQueue(queue) == HostKind.ofQueue(taskQueue);
    }

    /**
     * Every command calls this before it uses a run, rollout or schedule that it has found by name. A simulated cluster
     * may have the name of a real one.
     *
     * @param noun such as "schedule"
     * @throws OperatorException of kind USAGE if it is for the other kind of hosts
     */
    public void requireSameHosts(String noun, String name, String queue) {
        if (!sameHosts(queue)) {
            var kind = HostKind.ofQueue(queue).word();
            throw FailureKind.USAGE.error(
                    "use the " + noun,
                    name,
                    "it is for " + kind + " hosts (task queue " + queue + "), and this client uses "
                            + HostKind.ofQueue(taskQueue).word() + " hosts",
                    "to use it, set KUBEONE_HOSTS=" + kind + "; give real and simulated clusters different names");
        }
    }

    /** Whether requests go to a site at which the server has seen no worker lately. */
    public boolean siteIsOffline() {
        return complete && !Names.siteOf(taskQueue).isEmpty() && !Pollers.any(client, taskQueue);
    }

    /** Whether the worker runs on this machine for this user. */
    public boolean local() {
        return local != null;
    }

    public WorkflowClient client() {
        return client;
    }

    public String address() {
        return address;
    }

    public String taskQueue() {
        return taskQueue;
    }

    /** Returns the interceptor that signs requests, or empty if the client has no key. */
    public Optional<SigningClient> signing() {
        return Arrays.stream(client.getOptions().getInterceptors())
                .filter(SigningClient.class::isInstance)
                .map(SigningClient.class::cast)
                .findFirst();
    }

    public boolean complete() {
        return complete;
    }

    /** Returns the Web UI link to the tab that shows the state of a run and the next command. */
    public Optional<String> link(String workflowId, String runId) {
        return listLink("").map(list -> list + "/" + encoded(workflowId) + "/" + encoded(runId) + Names.DETAILS_TAB);
    }

    /**
     * Returns the Web UI link for a list of workflows.
     *
     * @param query a visibility query, or "" for all workflows
     */
    public Optional<String> listLink(String query) {
        if (webUi.isEmpty()) {
            return Optional.empty();
        }
        var base = webUi.endsWith("/") ? webUi.substring(0, webUi.length() - 1) : webUi;
        return Optional.of(base + "/namespaces/" + encoded(client.getOptions().getNamespace()) + "/workflows"
                + (query.isEmpty() ? "" : "?query=" + encoded(query)));
    }

    @Override
    public void close() {
        end.run();
    }

    private static String encoded(String part) {
        return URLEncoder.encode(part, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
