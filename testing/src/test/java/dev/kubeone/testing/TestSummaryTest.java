package dev.kubeone.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TestSummaryTest {
    @Test
    void listsTheSlowestFirstAndGroupsSkippedClassesByReason() {
        var results = Stream.of(
                        new ClassResult("FastTest", 2_000, 1_000, ""),
                        new ClassResult("SlowIT", 90_000, 31_000, "Assumption failed: SKIPPED: needs\nsshd"),
                        new ClassResult("OtherIT", 0, 0, "Environment variable [X] does not exist ==> needs sshd"))
                .flatMap(result -> result.line().lines())
                .map(ClassResult::parse)
                .toList();

        assertThat(TestSummary.of(results)).contains("""
                      90      31  SlowIT
                       2       1  FastTest

                Skipped in whole or in part:
                  needs sshd
                    OtherIT, SlowIT
                """);
    }
}
