package dev.kubeone.client.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.client.Samples;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.workflows.connection.WorkflowJson;
import dev.kubeone.workflows.payloads.LargePayloads;
import java.util.Collections;
import org.junit.jupiter.api.Test;

class LargeStatusTest {
    @Test
    void theStatusOfThousandsOfStepsFitsInAPayload() {
        var json = WorkflowJson.dataConverter();
        var small = Samples.done();
        var large = small.toBuilder()
                .steps(Collections.nCopies(20_000, small.steps().get(0)))
                .build();

        var payload = json.toPayload(large).orElseThrow();

        assertThat(payload.getSerializedSize()).isLessThan(LargePayloads.MOST_INLINE);
        assertThat(json.fromPayload(payload, RunStatus.class, RunStatus.class)).isEqualTo(large);
        assertThat(json.toPayload(small).orElseThrow().getData().toStringUtf8()).startsWith("{");
    }
}
