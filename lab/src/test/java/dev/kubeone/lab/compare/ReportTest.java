package dev.kubeone.lab.compare;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.catalog.components.Upstream.Difference;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A comparison passes only if the recorded differences are exactly those that occur. */
class ReportTest {
    private static final List<Omission> VERBOSITY = List.of(new Omission("Deployment/app/main", "flag --v"));

    @Test
    void aRecordedDifferenceIsShownWithItsReason() {
        var report = new Report(VERBOSITY, recorded(List.of("Deployment/app"), List.of("flag --v")));

        assertThat(report.passed()).isTrue();
        assertThat(report.lines())
                .containsExactly(
                        "Accepted:",
                        "  Less logging.",
                        "    Deployment/app/main: flag --v",
                        "0 missing, 1 accepted, 0 obsolete");
    }

    @Test
    void anUnexplainedDifferenceFails() {
        var report = new Report(VERBOSITY, List.of());

        assertThat(report.passed()).isFalse();
        assertThat(report.lines()).endsWith("  Deployment/app/main: flag --v", "1 missing, 0 accepted, 0 obsolete");
    }

    @Test
    void aRecordForAnotherPlaceAcceptsNothing() {
        var report = new Report(VERBOSITY, recorded(List.of("Deployment/ap"), List.of("flag --v")));

        assertThat(report.lines()).endsWith("1 missing, 0 accepted, 1 obsolete");
    }

    @Test
    void aRecordedItemOrPlaceThatNoLongerDiffersFails() {
        var report = new Report(
                VERBOSITY, recorded(List.of("Deployment/app", "DaemonSet/gone"), List.of("flag --v", "env GONE")));

        assertThat(report.passed()).isFalse();
        assertThat(report.lines())
                .endsWith(
                        "  Deployment/app, DaemonSet/gone: env GONE",
                        "  DaemonSet/gone: flag --v, env GONE",
                        "0 missing, 1 accepted, 2 obsolete");
    }

    @Test
    void allPermissionsOfASubjectCanBeAcceptedAtOnce() {
        var omissions = List.of(
                new Omission("User/a", "permission get pods"),
                new Omission("User/a", "binding Role/reader"),
                new Omission("User/b", "permission get pods"));

        assertThat(new Report(omissions, recorded(List.of("User/a"), List.of("all permissions"))).lines())
                .endsWith("  User/b: permission get pods", "1 missing, 2 accepted, 0 obsolete");
    }

    private static List<Difference> recorded(List<String> in, List<String> missing) {
        return List.of(new Difference(in, missing, "Less logging."));
    }
}
