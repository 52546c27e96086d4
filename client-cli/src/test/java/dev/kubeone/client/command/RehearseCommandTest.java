package dev.kubeone.client.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Instant;
import org.junit.jupiter.api.Test;

final class RehearseCommandTest extends CommandCase {
    @Test
    void aRehearsalIsPrintedAndExitsLikeItsRun() {
        assertThat(run(
                        "rehearse",
                        "--upgrade",
                        "--from",
                        "v1.33.13",
                        "--at",
                        "2026-11-28T22:00:00+01:00",
                        "--held",
                        "w-1"))
                .isEqualTo(20);

        assertThat(out()).contains("Rehearsal for prod: upgrade Kubernetes 1.33.13 → 1.34.4", "quarantined: w-1");
        var asked = rehearsed.get(0);
        assertThat(asked.from()).isEqualTo("1.33.13");
        assertThat(asked.held()).containsExactly("w-1");
        assertThat(asked.startsAtMs())
                .isEqualTo(Instant.parse("2026-11-28T21:00:00Z").toEpochMilli());
        assertThat(asked.run().manifest().name()).isEqualTo("prod");
    }

    @Test
    void aRehearsalAsJsonIsOneDocument() throws IOException {
        assertThat(run("rehearse", "-o", "json")).isEqualTo(21);

        assertThat(json().path("blockers").path(0).path("guard").asText()).isEqualTo("FreePorts");
        assertThat(json().path("end").asText()).isEqualTo("REFUSED");
    }

    @Test
    void anInvalidRehearsalContactsNoServer() {
        assertThat(run("rehearse", "--from", "yesterday")).isEqualTo(2);
        assertThat(err()).contains("--from must be a version such as 1.33.13, not 'yesterday'");
        assertThat(run("rehearse", "--at", "tonight")).isEqualTo(2);
        assertThat(err())
                .contains("--at must be a timestamp with a UTC offset, such as 2026-11-28T22:00:00Z, not 'tonight'");
        assertThat(rehearsed).isEmpty();
    }
}
