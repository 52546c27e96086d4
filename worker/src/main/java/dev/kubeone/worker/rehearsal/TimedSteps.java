package dev.kubeone.worker.rehearsal;

import dev.kubeone.activities.run.StepActivity;
import dev.kubeone.model.messages.StepInput;
import dev.kubeone.model.run.StepTimes;
import dev.kubeone.steps.step.StepTime;
import io.temporal.activity.DynamicActivity;
import io.temporal.common.converter.EncodedValues;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Extends each step to its typical duration on the real cluster, if that is known.
 *
 * @param begun set to true when the first step starts
 */
record TimedSteps(StepActivity steps, StepTime time, StepTimes usual, AtomicBoolean begun) implements DynamicActivity {
    @Override
    public Object execute(EncodedValues arguments) {
        begun.set(true);
        var started = time.nanos();
        var result = steps.execute(arguments);
        var step = arguments.get(0, StepInput.class).step();
        var takes = usual.of(step.name(), step.subject()).orElse(0);
        var left = Duration.ofMillis(takes).minusNanos(time.nanos() - started);
        if (left.compareTo(Duration.ZERO) > 0) {
            time.pause(left);
        }
        return result;
    }
}
