package dev.kubeone.workflows.payloads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.model.failure.OperatorException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** Contract tests for all payload stores. */
abstract class PayloadStoreContract {
    private static final PayloadStore.Key KEY = new PayloadStore.Key("cluster/demo", "ab".repeat(32));
    private static final byte[] BYTES = "what is too large".getBytes(StandardCharsets.UTF_8);

    abstract PayloadStore store();

    @Test
    void aStoredPayloadIsReadableAndListedOnceUntilRemoved() {
        var store = store();
        store.put(KEY, BYTES);
        store.put(KEY, BYTES);
        assertThat(store.get(KEY)).isEqualTo(BYTES);
        assertThat(store.owners()).containsExactly("cluster/demo");
        assertThat(store.of("cluster/demo")).extracting(PayloadStore.Kept::key).containsExactly(KEY);
        store.remove(KEY);
        assertThat(store.of("cluster/demo")).isEmpty();
        assertThat(store.of("cluster/other")).isEmpty();
    }

    @Test
    void reportsAMissingPayloadInOneSentence() {
        assertThatThrownBy(() -> store().get(KEY))
                .isInstanceOf(OperatorException.class)
                .hasMessageContaining("cluster/demo")
                .hasMessageContaining("retry");
    }
}
