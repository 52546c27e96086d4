package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LifecycleSequenceTest {
    @Test
    void drawnSequencesCoverEveryEventAndCanBeWritten() {
        var seen = new HashSet<LifecycleEvent>();
        for (var seed = 0; seed < 100; seed++) {
            var drawn = LifecycleSequence.draw(seed, 8);

            assertThat(LifecycleSequence.parse(drawn.toString())).isEqualTo(LifecycleSequence.draw(seed, 8));
            drawn.steps().forEach(step -> seen.add(step.event()));
        }
        assertThat(seen).containsAll(LifecycleEvent.ALL);
    }

    @ParameterizedTest
    @CsvSource({
        "backup, starts with one of",
        "1.34.3 rebot, expected EVENT",
        "1.34.3 reboot:4, its highest number is 3",
        "1.34.3 reboot+kill:2, no run to interrupt",
        "1.34.3 upgrade, impossible after [1.34.3]",
        "1.33.4 add-worker remove-worker remove-worker, impossible after"
    })
    void anInvalidSequenceIsRejectedBeforeAHostStarts(String text, String why) {
        assertThatThrownBy(() -> LifecycleSequence.parse(text)).hasMessageContaining(why);
    }
}
