package dev.kubeone.helm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChartVersionsTest {
    private static final List<String> TAGS =
            List.of("latest", "1.2.0", "1.10.0", "1.9.3+build", "v0.9", "2.0.0-rc.1", "1.0.0-01", "sha256-ab.sig");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''          | 1.10.0
            1.2.0       | 1.2.0
            1.9.3       | 1.9.3+build
            ~1.9        | 1.9.3+build
            '>=1 <1.5'  | 1.2.0
            0.x         | v0.9
            >0.0.0-0    | 2.0.0-rc.1
            latest      | latest
            3.x         |
            """)
    void selectsTheNewestVersionInARange(String wanted, String selected) {
        assertThat(ChartVersions.select(wanted, TAGS)).isEqualTo(Optional.ofNullable(selected));
    }

    @Test
    void rejectsAnInvalidRange() {
        assertThatThrownBy(() -> ChartVersions.select("newest", TAGS)).hasMessageStartingWith("improper constraint");
    }
}
