package dev.kubeone.client.text;

import dev.kubeone.client.terminal.Colors;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.Stage;
import dev.kubeone.model.run.RunState;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.model.run.StepStatus;
import java.util.ArrayList;
import java.util.List;

/** Formats the summary of a finished run: the result, warnings, the next command and the link to the Web UI. */
public final class SummaryText {
    private SummaryText() {}

    /** Returns the timing table followed by the summary. */
    public static List<String> withTimings(RunStatus status, List<Stage> stages, String link, Colors ink) {
        var lines = new ArrayList<String>();
        var times = TimeReport.lines(status, stages);
        if (!times.isEmpty()) {
            lines.add("");
            lines.addAll(times);
        }
        lines.addAll(lines(status, link, ink));
        return List.copyOf(lines);
    }

    /** @param link the URL of the run in the Web UI, or "" */
    public static List<String> lines(RunStatus status, String link, Colors ink) {
        var lines = new ArrayList<String>();
        lines.add("");
        lines.add(sentence(status, ink));
        var hosts = hosts(status);
        var warnings = status.steps().stream()
                .flatMap(step -> step.warnings().stream())
                .toList();
        WarningText.merged(warnings, hosts, false)
                .forEach(warning -> lines.add(ink.attention("warning:") + " " + warning));
        lines.addAll(NextActions.lines(status, ink));
        if (!hosts.isEmpty()) {
            lines.add("hosts: " + HostNames.text(hosts));
        }
        lines.addAll(next(status));
        lines.add("run " + status.runId() + (link.isEmpty() ? "" : "  " + link));
        return List.copyOf(lines);
    }

    private static String sentence(RunStatus status, Colors ink) {
        var took = Durations.text(Math.max(0, status.endedAtMs() - status.startedAtMs()));
        var simulated = status.simulated() ? " (simulated hosts)" : "";
        return ink.strong(StatusText.headline(status)) + ", " + StatusText.state(status, ink) + " after " + took
                + simulated;
    }

    private static List<String> hosts(RunStatus status) {
        return status.steps().stream()
                .map(StepStatus::host)
                .filter(host -> !host.equals(PlannedStep.CLUSTER))
                .distinct()
                .toList();
    }

    /** Returns the lines that suggest the next commands, if any. */
    public static List<String> next(RunStatus status) {
        var usable = status.state() == RunState.DONE
                || status.state() == RunState.NOTHING_TO_DO
                || status.state() == RunState.DONE_IN_PART;
        if (usable && !status.next().isEmpty()) {
            return status.next().stream().map(command -> "next:  " + command).toList();
        }
        if (usable && status.kind().isOneOff()) {
            return List.of("next:  kubeone-client plan -m FILE   # shows how the cluster differs from the manifest");
        }
        return usable && !status.kind().removesCluster()
                ? List.of("next:  kubeone-client kubeconfig " + status.cluster() + " -o kubeconfig && "
                        + "kubectl --kubeconfig kubeconfig get nodes")
                : List.of();
    }
}
