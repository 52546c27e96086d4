package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HandoversTest {
    private static final Instant MIDNIGHT = Instant.parse("2026-01-01T00:00:00Z");
    private static final String LOG = """
            2026-01-01T00:00:10.000200Z stderr F {"level":"info","ts":"2026-01-01T00:00:10.000000Z","logger":"raft","msg":"b9 became leader at term 3"}
            2026-01-01T00:00:40.000200Z stderr F {"level":"info","ts":"2026-01-01T00:00:40.000000Z","logger":"raft","msg":"raft.node: a1 elected leader b9 at term 3"}
            """;

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "it timed out after the handover, 9900, 16900, true",
        "it was dropped during the handover, 9500, 9505, true",
        "it ended before, 1000, 8900, false",
        "it was sent afterwards, 11100, 18100, false",
        "a member restarted under the same leader, 39000, 46000, false"
    })
    void onlyARequestInFlightIsInterrupted(String name, long sentMs, long endedMs, boolean interrupted) {
        assertThat(new Handovers(() -> LOG).interrupted(MIDNIGHT.plusMillis(sentMs), MIDNIGHT.plusMillis(endedMs)))
                .isEqualTo(interrupted);
    }
}
