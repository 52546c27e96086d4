package dev.kubeone.client.dialogue;

import dev.kubeone.client.run.FleetOverview;
import dev.kubeone.client.text.Table;
import dev.kubeone.model.plan.Count;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Shows one table of a fleet's clusters. */
public final class FleetStatusDialogue {
    private static final String UNKNOWN = "unknown";

    private final Screen screen;

    public FleetStatusDialogue(Screen screen) {
        this.screen = screen;
    }

    /** Returns 0 if every cluster is healthy, 10 if one is unhealthy, and otherwise 14. */
    public int show(List<FleetOverview.Row> rows) {
        var table = new Table(
                "WAVE",
                "CLUSTER",
                "SITE",
                "VERSION",
                "SUPPORT ENDS",
                "HEALTH",
                "DRIFT",
                "CERTIFICATES EXPIRE",
                "VERIFIED BACKUP",
                "OPEN RUN");
        for (var row : rows) {
            var drift = row.drift();
            var backup = row.verifiedBackupAtMs();
            table.row(
                    row.wave(),
                    row.cluster(),
                    or(row.site(), "-"),
                    or(row.version(), UNKNOWN),
                    or(row.endOfSupport(), UNKNOWN),
                    row.health().name().toLowerCase(Locale.ROOT),
                    drift == null ? UNKNOWN : drift == 0 ? "none" : Count.of(drift, "change"),
                    or(day(row.firstCertificateExpiryMs()), UNKNOWN),
                    backup == null ? UNKNOWN : or(day(backup), "none"),
                    or(row.openRun(), "-"));
        }
        var problems =
                rows.stream().flatMap(row -> row.problems().stream().map(problem -> row.cluster() + ": " + problem));
        screen.answer(
                Map.of("clusters", rows),
                Stream.concat(table.lines().stream(), problems).toList());
        return HealthDialogue.exitCode(rows.stream()
                .map(FleetOverview.Row::health)
                .max(Comparator.naturalOrder())
                .orElseThrow());
    }

    private static String day(long ms) {
        return ms == 0
                ? ""
                : LocalDate.ofInstant(Instant.ofEpochMilli(ms), ZoneOffset.UTC).toString();
    }

    private static String or(String text, String otherwise) {
        return text.isEmpty() ? otherwise : text;
    }
}
