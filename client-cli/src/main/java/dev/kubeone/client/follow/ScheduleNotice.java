package dev.kubeone.client.follow;

import dev.kubeone.client.run.ScheduleView;
import dev.kubeone.client.run.Schedules;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.workflows.contract.OutdatedSchedule;

/** Reports how a finished run affected the schedule of its cluster. This does not change the exit code. */
record ScheduleNotice(Screen screen, Schedules schedules) {
    void afterRun(RunStatus run) {
        var cluster = run.cluster();
        try {
            schedules.find(cluster).ifPresent(view -> afterRun(view, run));
        } catch (OperatorException unknown) {
            screen.console()
                    .warn("could not check the schedule of " + cluster + ": "
                            + unknown.failure().why());
        }
    }

    private void afterRun(ScheduleView view, RunStatus run) {
        var manifest = view.manifest();
        if (!manifest.outdated().isEmpty() && run.kind().removesCluster()) {
            screen.say("The schedule of " + view.cluster() + " changes nothing until the next install. To remove it: "
                    + "kubeone-client schedule delete " + view.cluster());
        } else if (!manifest.outdated().isEmpty()) {
            screen.console()
                    .warn("the schedule of " + view.cluster() + " is outdated and changes nothing ("
                            + manifest.outdated() + ") → " + OutdatedSchedule.REMEDY);
        } else if (!view.attention().isEmpty()) {
            screen.console().warn(view.cluster() + ": " + view.attention());
        } else if (manifest.setAtMs() >= run.startedAtMs()) {
            screen.say("The schedule of " + view.cluster() + " now uses this manifest.");
        }
    }
}
