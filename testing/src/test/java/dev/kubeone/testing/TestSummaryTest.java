package dev.kubeone.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TestSummaryTest {
    @Test
    void listsTheSlowestFirstAndGroupsSkippedClassesByReason() {
        var results = Stream.of(
                        new ClassResult("FastTest", 2_000, 1_000, "", 5, 1, 2, 0),
                        new ClassResult(
                                "SlowIT", 90_000, 31_000, "Assumption failed: SKIPPED: needs\nsshd", 2, 0, 0, 3),
                        new ClassResult(
                                "OtherIT", 0, 0, "Environment variable [X] does not exist ==> needs sshd", 0, 0, 0, 1))
                .flatMap(result -> result.line().lines())
                .map(ClassResult::parse)
                .toList();

        assertThat(TestSummary.of(results)).contains("""
                Tests run: 14, Failures: 1, Errors: 2, Skipped: 4
                Slowest classes: SlowIT 90 s, FastTest 2 s, OtherIT 0 s
                Skipped in whole or in part:
                  OtherIT, SlowIT: needs sshd
                """);
    }
}
