package dev.kubeone.client.text;

import dev.kubeone.client.terminal.Colors;
import dev.kubeone.model.plan.Finding;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/** Formats drift that the plan does not fix: the finding, when it was first seen, and the remediation. */
public final class FindingText {
    private FindingText() {}

    /** Returns no lines if there are no findings. With {@code all}, no list of hosts is abbreviated. */
    public static List<String> lines(List<Finding> findings, Colors ink, boolean all) {
        if (findings.isEmpty()) {
            return List.of();
        }
        var lines = new ArrayList<>(List.of("", ink.attention("Drift that this plan does not fix")));
        for (var same : sharedByHosts(findings)) {
            var finding = same.get(0);
            var sinceMs = same.stream()
                    .mapToLong(Finding::sinceMs)
                    .filter(ms -> ms != 0)
                    .min()
                    .orElse(0);
            var since = sinceMs == 0 ? "" : ink.faint(" (since " + UtcTime.text(sinceMs) + ")");
            var values = new ValueChanges(finding.what(), finding.differences());
            lines.add("  ? "
                    + HostNames.prefix(
                            same.stream().map(Finding::host).distinct().toList(), all) + values.summary() + since);
            lines.addAll(values.lines(ink));
            lines.add(ink.faint("    → " + (finding.kind().fixable() ? "a fix would " : "") + finding.next() + "  ["
                    + finding.kind() + "]"));
        }
        return List.copyOf(lines);
    }

    /** Groups the findings that read the same, in the order of their first occurrence. */
    private static Collection<List<Finding>> sharedByHosts(List<Finding> findings) {
        return findings.stream()
                .collect(Collectors.groupingBy(
                        finding -> List.of(finding.kind(), finding.what(), finding.next()),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values();
    }
}
