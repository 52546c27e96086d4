package dev.kubeone.manifests.fields;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.manifests.golden.Golden;
import dev.kubeone.manifests.golden.ReadingCases;
import dev.kubeone.manifests.reading.ReadResult;
import dev.kubeone.manifests.writing.ManifestWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares each manifest in the test directory with its expected form after defaulting. */
class DefaultCasesTest {
    static List<Path> cases() {
        return ReadingCases.manifests(ReadingCases.ROOT.resolve("defaults"));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void defaultsMatchGoldenFile(Path file) throws IOException {
        ReadResult reading = ReadingCases.read(file);

        assertThat(reading.problems()).isEmpty();
        Golden.check(Path.of(file.toString().replace(".yaml", ".out")), ManifestWriter.yaml(reading.manifest()));
    }
}
