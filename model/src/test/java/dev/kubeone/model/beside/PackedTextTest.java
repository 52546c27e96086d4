package dev.kubeone.model.beside;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.model.digest.Sha256;
import org.junit.jupiter.api.Test;

class PackedTextTest {
    @Test
    void oversizeIsNotReportedAsCorrupt() {
        String most = "a".repeat(4_000_000);
        String more = most + "a";

        assertThat(PackedText.unpack(PackedText.pack(most), Sha256.hex(most))).isEqualTo(most);
        assertThatThrownBy(() -> PackedText.unpack(PackedText.pack(more), Sha256.hex(more)))
                .hasMessageContaining("exceeds 4000000 bytes");
        assertThatThrownBy(() -> PackedText.unpack(PackedText.pack("a"), Sha256.hex("b")))
                .hasMessageContaining("corrupt");
    }
}
