package dev.kubeone.model.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class DifferenceTest {
    @Test
    void showsActualAndDesiredValue() {
        assertThat(Difference.of("containerd", "1.7.2", "2.2").sentence()).isEqualTo("containerd is 1.7.2, not 2.2");
        assertThat(Difference.missing("/etc/a").sentence()).isEqualTo("/etc/a is missing");
        assertThat(Difference.of("label a", Difference.ABSENT, "b").sentence()).isEqualTo("label a is missing, not b");
        assertThat(Difference.unwanted("/etc/a").sentence()).isEqualTo("/etc/a should not be there");
        assertThat(Difference.content("/etc/a", "12", "34").sentence()).isEqualTo("/etc/a differs");
        assertThat(Difference.because("the host is bare").sentence()).isEqualTo("the host is bare");
    }

    @Test
    void listsDifferences() {
        assertThat(Difference.sentences(List.of(Difference.missing("a"), Difference.unwanted("b"))))
                .isEqualTo("a is missing; b should not be there");
    }
}
