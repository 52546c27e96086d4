package dev.kubeone.activities.run;

import dev.kubeone.workflows.contract.AccessActivities;
import dev.kubeone.workflows.contract.EtcdActivities;
import dev.kubeone.workflows.contract.FleetActivities;
import dev.kubeone.workflows.contract.ObservationActivities;
import dev.kubeone.workflows.contract.RecordActivities;
import io.temporal.activity.ActivityExecutionContext;
import io.temporal.common.interceptors.ActivityInboundCallsInterceptor;
import io.temporal.common.interceptors.ActivityInboundCallsInterceptorBase;
import io.temporal.common.interceptors.WorkerInterceptorBase;
import io.temporal.common.metadata.POJOActivityInterfaceMetadata;
import io.temporal.common.metadata.POJOActivityMethodMetadata;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Sends heartbeats for the activities that are not steps, so that the loss of a worker is detected quickly. Steps send
 * separate heartbeats that include their progress.
 */
public final class ObservationHeartbeats extends WorkerInterceptorBase {
    private static final Set<String> TYPES = Stream.of(
                    ObservationActivities.class,
                    AccessActivities.class,
                    EtcdActivities.class,
                    FleetActivities.class,
                    RecordActivities.class)
            .flatMap(type -> POJOActivityInterfaceMetadata.newInstance(type).getMethodsMetadata().stream())
            .map(POJOActivityMethodMetadata::getActivityTypeName)
            .collect(Collectors.toUnmodifiableSet());

    @Override
    public ActivityInboundCallsInterceptor interceptActivity(ActivityInboundCallsInterceptor next) {
        return new Calls(next);
    }

    private static final class Calls extends ActivityInboundCallsInterceptorBase {
        private ActivityExecutionContext execution;

        Calls(ActivityInboundCallsInterceptor next) {
            super(next);
        }

        @Override
        public void init(ActivityExecutionContext context) {
            execution = context;
            super.init(context);
        }

        @Override
        public ActivityOutput execute(ActivityInput input) {
            return TYPES.contains(execution.getInfo().getActivityType()) ? withHeartbeats(input) : super.execute(input);
        }

        @SuppressWarnings("try") // heartbeats are held, not used
        private ActivityOutput withHeartbeats(ActivityInput input) {
            try (var alive = Heartbeats.of(execution, () -> "observing")) {
                return super.execute(input);
            }
        }
    }
}
