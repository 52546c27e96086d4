package dev.kubeone.steps.balancer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BalancerFilesTest {
    @Test
    void everyAddressOfASubnetHasItsOwnValidPriority() {
        assertThat(IntStream.rangeClosed(1, 254).map(BalancerFilesTest::priority))
                .doesNotHaveDuplicates()
                .allMatch(priority -> priority >= 1 && priority <= 254);
    }

    @Test
    void fiveNeighborsTakeOverAtLeast50MillisecondsApart() {
        for (var first = 1; first <= 250; first++) {
            for (var other = first + 1; other < first + 5; other++) {
                assertThat(Math.abs(priority(first) - priority(other)) * 400 / 256)
                        .isGreaterThan(50);
            }
        }
    }

    private static int priority(int last) {
        return BalancerFiles.priority("192.0.2." + last);
    }
}
