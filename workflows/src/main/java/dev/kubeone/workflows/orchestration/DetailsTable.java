package dev.kubeone.workflows.orchestration;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Renders the progress and current step of each host as a Markdown table. */
final class DetailsTable {
    /** Keeps the text below the server's limit of 20 KB. */
    private static final int MOST_ROWS = 60;

    private static final int MOST_TEXT = 100;

    /** The Web UI renders columns without padding. */
    private static final String GAP = "\u00a0\u00a0";

    private DetailsTable() {}

    /** Returns the table, or "" if there are no steps. */
    static String of(RunRecord run) {
        if (run.steps().all().isEmpty()) {
            return "";
        }
        var text = new StringBuilder("| host | steps done" + GAP + " | status | since |\n|:---|:---|:---|:---|\n");
        var rows = rows(run);
        // If there are too many hosts, show the active ones first.
        rows.entrySet().stream()
                .sorted(Comparator.comparing(
                        row -> rows.size() > MOST_ROWS && !row.getValue().busy()))
                .limit(MOST_ROWS)
                .forEach(row -> text.append("| ")
                        .append(cell(row.getKey()))
                        .append(row.getValue().cells()));
        if (rows.size() > MOST_ROWS) {
            text.append("\n… and ").append(rows.size() - MOST_ROWS).append(" more hosts\n");
        }
        return text.toString();
    }

    private static Map<String, Row> rows(RunRecord run) {
        var rows = new LinkedHashMap<String, Row>();
        for (var step : run.steps().all()) {
            rows.computeIfAbsent(step.step().subject().row(step.step().host()), host -> new Row())
                    .add(step, () -> run.steps().heldBackBy(step).map(StepRecord::text));
        }
        return rows;
    }

    /** Counts the hosts whose steps have all finished. A host without steps was already up to date. */
    static long hostsDone(RunRecord run) {
        var busy = run.steps().all().stream()
                .filter(step -> !step.over())
                .map(step -> step.step().host())
                .collect(Collectors.toCollection(TreeSet::new));
        return run.request().manifest().hosts().stream()
                .filter(host -> !busy.contains(host.displayName()))
                .count();
    }

    private static String cell(String text) {
        return Markdown.text(text, MOST_TEXT) + GAP;
    }

    private static final class Row {
        private int all;
        private int done;
        private int skipped;
        private String now = "";
        private String next = "";
        private long sinceMs;

        void add(StepRecord step, Supplier<Optional<String>> heldBackBy) {
            all++;
            var title = step.step().title();
            switch (step.state()) {
                case DONE -> done++;
                case SKIPPED -> skipped++;
                case PENDING -> {
                    // Only the first pending step can be the one that the host is waiting to start.
                    if (next.isEmpty()) {
                        next = heldBackBy
                                .get()
                                .map(other -> "waiting for " + other)
                                .orElse("next: " + title);
                    }
                }
                case RUNNING -> at(title, step);
                case PARKED -> at("⚠ stopped: " + title, step);
                case CANCELLED -> now = "cancelled";
            }
        }

        private void at(String what, StepRecord step) {
            now = what;
            sinceMs = step.sinceMs();
        }

        private String now() {
            if (!now.isEmpty() || !next.isEmpty()) {
                return now.isEmpty() ? next : now;
            }
            return skipped == 0 ? "✓ all done" : skipped + " skipped";
        }

        boolean busy() {
            return !now.isEmpty();
        }

        String cells() {
            var since = sinceMs == 0 ? "" : Markdown.time(sinceMs);
            return " | " + done + " of " + all + GAP + " | " + cell(now()) + " | " + since + " |\n";
        }
    }
}
