package dev.kubeone.workflows.schedules;

import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.workflows.trust.RunStart;
import java.util.Locale;

/** Names a run in the reason why a schedule is outdated. */
final class RunName {
    private RunName() {}

    /** Returns text such as "the apply that ana@desk started at 2026-11-01T12:00:00Z". */
    static String of(RunStart start) {
        return "the " + start.type().replace("Workflow", "").toLowerCase(Locale.ROOT) + " that "
                + start.input(RunRequest.class).requestedBy() + " started at " + start.time();
    }
}
