package dev.kubeone.catalog.os;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;

class FileTemplateTest {
    private static final FileTemplate FILE = new FileTemplate("/etc/x", "a @A@ $basearch\nb @B@/@A@\n");

    @Test
    void valuesTakeThePlaceOfTheirNames() {
        assertThat(FILE.filled(Map.of("A", "$1", "B", ""))).isEqualTo("a $1 $basearch\nb /$1\n");
    }

    @Test
    void linesWithoutAValueAreLeftOut() {
        assertThat(FILE.filledWhereGiven(Map.of("A", "1", "B", ""))).isEqualTo("a 1 $basearch\n");
        assertThat(FILE.filledWhereGiven(Map.of("A", "", "B", ""))).isEmpty();
    }

    @Test
    void missingValueIsAnError() {
        assertThatThrownBy(() -> FILE.filled(Map.of("A", "1"))).hasMessage("/etc/x needs @B@");
    }
}
