package dev.kubeone.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DevServerTest {
    @Test
    void noPortIsPickedTwice() {
        assertThat(Stream.generate(DevServer::freePort).limit(1000)).doesNotHaveDuplicates();
    }
}
