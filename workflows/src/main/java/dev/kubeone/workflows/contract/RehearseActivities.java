package dev.kubeone.workflows.contract;

import dev.kubeone.model.messages.RehearsalOrder;
import dev.kubeone.model.rehearsal.Rehearsal;
import io.temporal.activity.ActivityInterface;
import io.temporal.activity.ActivityMethod;

/** The activity that executes rehearsals. */
@ActivityInterface
public interface RehearseActivities {

    /** Runs the whole workflow against simulated hosts, with a separate server and clock. Never contacts real hosts. */
    @ActivityMethod(name = "RehearseOnModels")
    Rehearsal rehearse(RehearsalOrder order);
}
