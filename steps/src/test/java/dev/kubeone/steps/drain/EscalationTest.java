package dev.kubeone.steps.drain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.manifest.DrainPolicy;
import dev.kubeone.model.manifest.DrainPolicy.Pods;
import dev.kubeone.model.manifest.DrainPolicy.Then;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class EscalationTest {
    private static final Instant BEGAN = Instant.parse("2026-01-01T12:00:00Z");

    @Test
    void eachLevelHasOwnTimeout() {
        var ladder =
                new Escalation(new DrainPolicy(10, 20, 30, Then.park, "", Pods.evict, Pods.refuse, List.of()), BEGAN);

        assertThat(List.of(0, 9, 10, 29, 30, 59, 60, 1000))
                .extracting(seconds -> ladder.at(BEGAN.plusSeconds(seconds)))
                .containsExactly(
                        EscalationLevel.WAIT,
                        EscalationLevel.WAIT,
                        EscalationLevel.NOTIFY,
                        EscalationLevel.NOTIFY,
                        EscalationLevel.RETRY,
                        EscalationLevel.RETRY,
                        EscalationLevel.LAST,
                        EscalationLevel.LAST);
        assertThat(ladder.endOf(EscalationLevel.RETRY)).isEqualTo(BEGAN.plusSeconds(60));
    }

    @Test
    void skipsLevelWithoutTimeout() {
        var ladder = new Escalation(new DrainPolicy(0, 0, 5, Then.park, "", Pods.evict, Pods.refuse, List.of()), BEGAN);

        assertThat(ladder.at(BEGAN)).isEqualTo(EscalationLevel.RETRY);
    }

    @Test
    void describesNextLevelAndWhoForcedIt() {
        var ladder = new Escalation(
                new DrainPolicy(1, 1, 1, Then.force, "alice", Pods.evict, Pods.refuse, List.of()), BEGAN);

        assertThat(ladder.after(EscalationLevel.RETRY)).isEqualTo("deleting the pods, forced by alice");
    }
}
