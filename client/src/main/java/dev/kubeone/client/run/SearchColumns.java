package dev.kubeone.client.run;

import io.grpc.Status;
import io.temporal.client.WorkflowOptions;
import io.temporal.common.SearchAttributes;
import io.temporal.failure.TemporalException;
import java.util.function.Function;

/** Sets the search attributes of runs on servers that support them. */
final class SearchColumns {
    private SearchColumns() {}

    /**
     * Starts a workflow with search attributes, and retries without them if they are not registered on the server. They
     * are only needed for listing runs.
     *
     * @param plain options without search attributes
     */
    static <T> T start(WorkflowOptions plain, SearchAttributes attributes, Function<WorkflowOptions, T> start) {
        try {
            return start.apply(WorkflowOptions.newBuilder(plain)
                    .setTypedSearchAttributes(attributes)
                    .build());
        } catch (TemporalException refused) {
            if (Status.fromThrowable(refused).getCode() != Status.Code.INVALID_ARGUMENT) {
                throw refused;
            }
            return start.apply(plain);
        }
    }
}
