package dev.kubeone.steps.restore;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextSearchTest {

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 100})
    void findsATextAcrossWrites(int size) {
        var bytes = "\u00ff\u0000 a signature \u00fe".getBytes(ISO_8859_1);
        var present = new TextSearch("signature");
        var absent = new TextSearch("signatures");

        for (var at = 0; at < bytes.length; at += size) {
            present.write(bytes, at, Math.min(size, bytes.length - at));
            absent.write(bytes, at, Math.min(size, bytes.length - at));
        }

        assertThat(present.found()).isTrue();
        assertThat(absent.found()).isFalse();
    }
}
