package dev.kubeone.client.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.client.terminal.Colors;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.model.plan.Finding;
import java.util.List;
import org.junit.jupiter.api.Test;

class FindingTextTest {
    private static Finding finding(String host, String should, long sinceMs) {
        return Finding.of(
                host + "/x",
                DriftKind.files,
                host,
                List.of(Difference.of("flag v", "1", should)),
                "configure it",
                sinceMs);
    }

    @Test
    void hostsWithTheSameFindingShareIt() {
        var findings = List.of(finding("cp-1", "2", 120_000), finding("cp-2", "3", 0), finding("cp-3", "2", 60_000));

        assertThat(FindingText.lines(findings, Colors.PLAIN, false))
                .filteredOn(line -> line.matches(" +[?~].*"))
                .containsExactly(
                        "  ? cp-1, cp-3: 1 value differs (since " + UtcTime.text(60_000) + ")",
                        "      ~ flag v: 1 → 2",
                        "  ? cp-2: 1 value differs",
                        "      ~ flag v: 1 → 3");
    }
}
