package dev.kubeone.activities.record;

import dev.kubeone.model.messages.StepInput;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.tracking.LockClaim;
import dev.kubeone.workflows.contract.Names;
import io.temporal.activity.ActivityExecutionContext;
import io.temporal.common.converter.EncodedValues;
import io.temporal.common.interceptors.ActivityInboundCallsInterceptor;
import io.temporal.common.interceptors.ActivityInboundCallsInterceptorBase;
import io.temporal.common.interceptors.WorkerInterceptorBase;
import java.util.Optional;

/** Runs a step only while its run has the cluster's lock. */
public final class LockedSteps extends WorkerInterceptorBase {
    private final RunLocks locks;

    public LockedSteps(RunLocks locks) {
        this.locks = locks;
    }

    @Override
    public ActivityInboundCallsInterceptor interceptActivity(ActivityInboundCallsInterceptor next) {
        return new Calls(next);
    }

    private final class Calls extends ActivityInboundCallsInterceptorBase {
        private Optional<RunKind> kind = Optional.empty();

        Calls(ActivityInboundCallsInterceptor next) {
            super(next);
        }

        @Override
        public void init(ActivityExecutionContext context) {
            kind = Names.runKind(context.getInfo().getWorkflowType());
            super.init(context);
        }

        @Override
        public ActivityOutput execute(ActivityInput input) {
            var arguments = input.getArguments();
            if (kind.isEmpty() || arguments.length == 0 || !(arguments[0] instanceof EncodedValues values)) {
                return super.execute(input);
            }
            var step = values.get(0, StepInput.class);
            var claim = new LockClaim(step.cluster(), kind.get(), step.runId(), step.lockEpoch(), step.controlPlanes());
            return locks.guarding(claim, () -> super.execute(input));
        }
    }
}
