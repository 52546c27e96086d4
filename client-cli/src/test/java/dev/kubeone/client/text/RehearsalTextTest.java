package dev.kubeone.client.text;

import dev.kubeone.client.Golden;
import dev.kubeone.client.SampleRehearsals;
import dev.kubeone.client.terminal.Colors;
import org.junit.jupiter.api.Test;

final class RehearsalTextTest {
    @Test
    void aRehearsalShowsOrderWaitsPromptsAndDuration() {
        Golden.check("rehearsal.txt", RehearsalText.lines(SampleRehearsals.eventful(), true, Colors.PLAIN));
    }

    @Test
    void aRefusedRehearsalShowsWhy() {
        Golden.check("rehearsal-refused.txt", RehearsalText.lines(SampleRehearsals.refused(), false, Colors.PLAIN));
    }
}
