package dev.kubeone.client.warmup;

import static org.assertj.core.api.Assertions.assertThatCode;

import org.junit.jupiter.api.Test;

class WarmUpTest {
    @Test
    void everyCommonCommandSucceeds() {
        assertThatCode(WarmUp::all).doesNotThrowAnyException();
    }
}
