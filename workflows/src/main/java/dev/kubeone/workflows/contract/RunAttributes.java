package dev.kubeone.workflows.contract;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.run.RunState;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.temporal.api.enums.v1.IndexedValueType;
import io.temporal.api.operatorservice.v1.AddSearchAttributesRequest;
import io.temporal.common.SearchAttributeKey;
import io.temporal.common.SearchAttributes;
import io.temporal.serviceclient.OperatorServiceStubs;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The search attributes and memo of runs.
 *
 * <p>A server accepts a start with {@link #atStart} only if all attributes are registered, and a run that started
 * without them never sets them. If a server refuses to register them, as hosted ones do, only the list columns are
 * lost.
 */
public final class RunAttributes {
    public static final SearchAttributeKey<String> CLUSTER = SearchAttributeKey.forKeyword("KubeOneCluster");
    public static final SearchAttributeKey<String> KIND = SearchAttributeKey.forKeyword("KubeOneKind");
    public static final SearchAttributeKey<String> VERSION = SearchAttributeKey.forKeyword("KubeOneVersion");
    public static final SearchAttributeKey<String> STATE = SearchAttributeKey.forKeyword("KubeOneState");
    public static final SearchAttributeKey<String> STEP = SearchAttributeKey.forKeyword("KubeOneStep");
    public static final SearchAttributeKey<Long> HOSTS_DONE = SearchAttributeKey.forLong("KubeOneHostsDone");
    public static final SearchAttributeKey<Long> HOSTS_TOTAL = SearchAttributeKey.forLong("KubeOneHostsTotal");

    /** All attributes, in column order. */
    public static final List<SearchAttributeKey<?>> ALL =
            List.of(CLUSTER, KIND, VERSION, STATE, STEP, HOSTS_DONE, HOSTS_TOTAL);

    /** The memo key for the summary shown in lists. */
    public static final String SUMMARY = "summary";

    /** The memo key for the run's start time in epoch milliseconds, set when the run continues as new. */
    public static final String STARTED = "startedAtMs";

    private static final Logger LOG = LoggerFactory.getLogger(RunAttributes.class);

    private RunAttributes() {}

    /** Returns the initial attributes. Setting all of them verifies that all are registered. */
    public static SearchAttributes atStart(RunKind kind, KubeOneCluster manifest) {
        return SearchAttributes.newBuilder()
                .set(CLUSTER, manifest.name())
                .set(KIND, kind.verb())
                .set(VERSION, manifest.versions().kubernetes())
                .set(STATE, RunState.OBSERVING.name())
                .set(STEP, "")
                .set(HOSTS_DONE, 0L)
                .set(HOSTS_TOTAL, (long) manifest.hosts().size())
                .build();
    }

    /** Returns the attributes of a rollout. They only show that its runs can have theirs. */
    public static SearchAttributes ofRollout(RunKind kind) {
        return SearchAttributes.newBuilder()
                .set(CLUSTER, "")
                .set(KIND, "fleet " + kind.verb())
                .set(VERSION, "")
                .set(STATE, "")
                .set(STEP, "")
                .set(HOSTS_DONE, 0L)
                .set(HOSTS_TOTAL, 0L)
                .build();
    }

    /** Returns the memo of a run, which is available on every server but is not searchable. */
    public static Map<String, Object> memo(RunKind kind, KubeOneCluster manifest, String requestedBy) {
        var memo = new TreeMap<String, Object>();
        memo.put("cluster", manifest.name());
        memo.put("kind", kind.verb());
        memo.put("version", manifest.versions().kubernetes());
        memo.put("hosts", manifest.hosts().size());
        memo.put("requestedBy", requestedBy);
        return memo;
    }

    /**
     * Registers the attributes with the server. Idempotent.
     *
     * @return whether runs can be started with them; false, with a logged warning, if the server refuses the
     *     registration (an administrator may still have added them)
     */
    public static boolean register(OperatorServiceStubs operator, String namespace) {
        var request = AddSearchAttributesRequest.newBuilder().setNamespace(namespace);
        ALL.forEach(key -> request.putSearchAttributes(key.getName(), indexed(key)));
        try {
            operator.blockingStub().withDeadlineAfter(5, TimeUnit.SECONDS).addSearchAttributes(request.build());
            return true;
        } catch (StatusRuntimeException refused) {
            if (refused.getStatus().getCode() == Status.Code.ALREADY_EXISTS) {
                return true;
            }
            LOG.warn(
                    "Could not register search attributes with the Temporal server ({}). Runs work, but cannot be"
                            + " filtered by cluster or state until an administrator adds {}",
                    refused.getStatus(),
                    ALL.stream().map(SearchAttributeKey::getName).toList());
            return false;
        }
    }

    private static IndexedValueType indexed(SearchAttributeKey<?> key) {
        return key.getValueType();
    }
}
