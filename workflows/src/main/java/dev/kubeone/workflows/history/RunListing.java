package dev.kubeone.workflows.history;

import com.google.protobuf.ByteString;
import dev.kubeone.workflows.contract.Names;
import io.temporal.api.workflowservice.v1.ListWorkflowExecutionsRequest;
import io.temporal.api.workflowservice.v1.ListWorkflowExecutionsResponse;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowExecutionMetadata;
import io.temporal.internal.retryer.GrpcRetryer;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Lists runs in the server's order, which is newest first, and reads only as many as the caller consumes. The SDK's listing asks for
 * 1,000 at a time, which takes the server half a second.
 */
public final class RunListing implements Iterator<WorkflowExecutionMetadata> {
    private static final int FIRST_PAGE = 25;
    private static final int LARGEST_PAGE = 1000;

    private final WorkflowClient client;
    private final String query;
    private Iterator<WorkflowExecutionMetadata> page =
            List.<WorkflowExecutionMetadata>of().iterator();
    private ByteString token = ByteString.EMPTY;
    private int size = FIRST_PAGE;
    private boolean last;

    private RunListing(WorkflowClient client, String query) {
        this.client = client;
        this.query = query;
    }

    public static Stream<WorkflowExecutionMetadata> of(WorkflowClient client, String query) {
        return StreamSupport.stream(
                Spliterators.spliteratorUnknownSize(new RunListing(client, query), Spliterator.ORDERED), false);
    }

    /** Returns the query for all runs of a cluster. */
    public static String ofCluster(String cluster) {
        return "WorkflowId = " + quoted(Names.clusterWorkflow(cluster));
    }

    /** Returns a clause to append to a query, or "" if there are no values. */
    public static String except(String attribute, Collection<String> values) {
        return values.isEmpty()
                ? ""
                : values.stream()
                        .map(RunListing::quoted)
                        .collect(Collectors.joining(", ", " AND " + attribute + " NOT IN (", ")"));
    }

    public static String quoted(String value) {
        return "'" + value.replace("\\", "\\\\").replace("'", "\\'") + "'";
    }

    @Override
    public boolean hasNext() {
        while (!page.hasNext() && !last) {
            var response = request();
            page = response.getExecutionsList().stream()
                    .map(run -> new WorkflowExecutionMetadata(
                            run, client.getOptions().getDataConverter()))
                    .iterator();
            token = response.getNextPageToken();
            last = token.isEmpty();
            size = Math.min(2 * size, LARGEST_PAGE);
        }
        return page.hasNext();
    }

    @Override
    public WorkflowExecutionMetadata next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        return page.next();
    }

    private ListWorkflowExecutionsResponse request() {
        var request = ListWorkflowExecutionsRequest.newBuilder()
                .setNamespace(client.getOptions().getNamespace())
                .setQuery(query)
                .setPageSize(size)
                .setNextPageToken(token)
                .build();
        var stubs = client.getWorkflowServiceStubs();
        return new GrpcRetryer(stubs.getServerCapabilities())
                .retryWithResult(
                        () -> stubs.blockingStub().listWorkflowExecutions(request),
                        new GrpcRetryer.GrpcRetryerOptions(stubs.getOptions().getRpcRetryOptions(), null));
    }
}
