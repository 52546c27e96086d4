package dev.kubeone.steps.restore;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EncryptionChoiceTest {
    private static final Set<String> A = Set.of("secretbox:a");

    /** @param keys NAME=SECRET */
    private static EncryptionFile file(String... keys) {
        return EncryptionFile.of(Stream.of(keys)
                .map(key -> "{name: " + key.replace("=", ", secret: ") + "}")
                .collect(Collectors.joining(
                        ",",
                        "resources: [{resources: [secrets], providers: [{secretbox: {keys: [",
                        "]}}, {identity: {}}]}]")));
    }

    @Test
    void theCurrentFileStaysOnlyIfEveryControlPlaneHasTheSameKey() {
        var rotating = file("b=2", "a=1");

        assertThat(EncryptionChoice.ofArchive(List.of(rotating), file("a=1"), A).replaced())
                .isFalse();
        for (var other : List.of(file("b=2"), file("a=9"), EncryptionFile.of(""), EncryptionFile.of("{"))) {
            assertThat(EncryptionChoice.ofArchive(List.of(rotating, other), file("a=1"), A)
                            .source())
                    .isEqualTo(EncryptionChoice.BACKUP);
        }
    }

    @ParameterizedTest
    @CsvSource({"50,encryption-until-100.yaml", "150,encryption-until-200.yaml", "250,current"})
    void aSnapshotGetsTheFileOfItsTimeEvenIfTheNameOfTheKeyWasReused(long second, String source) {
        var retired = Map.of("encryption-until-100.yaml", file("a=1"), "encryption-until-200.yaml", file("a=2"));

        assertThat(EncryptionChoice.ofSnapshot(List.of(file("a=3")), retired, A, second * 1000)
                        .source())
                .isEqualTo(source);
    }

    @Test
    void aKeyThatNoFileHasIsMissingUntilTheOperatorProvidesIt() {
        var current = List.of(file("b=2"));

        assertThat(EncryptionChoice.ofSnapshot(current, Map.of(), A, 5000).missing())
                .isEqualTo(A);
        assertThat(EncryptionChoice.ofSnapshot(current, Map.of("encryption-until-0.yaml", file("a=1")), A, 5000)
                        .source())
                .isEqualTo("encryption-until-0.yaml");
    }
}
