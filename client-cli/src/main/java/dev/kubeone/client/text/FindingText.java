package dev.kubeone.client.text;

import dev.kubeone.client.terminal.Colors;
import dev.kubeone.model.plan.Finding;
import java.util.ArrayList;
import java.util.List;

/** Formats drift that the plan does not fix: the finding, when it was first seen, and the remediation. */
public final class FindingText {
    private FindingText() {}

    /** Returns no lines if there are no findings. */
    public static List<String> lines(List<Finding> findings, Colors ink) {
        if (findings.isEmpty()) {
            return List.of();
        }
        var lines = new ArrayList<>(List.of("", ink.attention("Drift that this plan does not fix")));
        for (var finding : findings) {
            var since = finding.sinceMs() == 0 ? "" : ink.faint(" (since " + UtcTime.text(finding.sinceMs()) + ")");
            var values = new ValueChanges(finding.what(), finding.differences());
            lines.add("  ? " + finding.host() + ": " + values.summary() + since);
            lines.addAll(values.lines(ink));
            lines.add(ink.faint("    → " + (finding.kind().fixable() ? "a fix would " : "") + finding.next() + "  ["
                    + finding.kind() + "]"));
        }
        return List.copyOf(lines);
    }
}
