package dev.kubeone.activities.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunLogsTest {
    private static final int LARGE = 1_000;

    @TempDir
    private Path folder;

    @Test
    void aStepThatPrintsWithoutEndKeepsItsNewestLinesInBoundedFiles() throws IOException {
        var line = "x".repeat(LARGE);
        try (var log = new RunLogs(folder, 10L * LARGE).open("demo", "run", "cp-1/PrepareOs")) {
            IntStream.range(0, 35).forEach(number -> log.line(number + line));
            log.line("the last one");
        }
        var file = folder.resolve("demo/run/cp-1-PrepareOs.log");
        assertThat(Files.readString(file))
                .startsWith("(earlier output is in cp-1-PrepareOs.log.1")
                .endsWith("the last one\n");
        assertThat(Files.size(file)).isLessThan(11L * LARGE);
        assertThat(Files.size(file.resolveSibling("cp-1-PrepareOs.log.1"))).isLessThan(11L * LARGE);
    }

    @Test
    void laterAttemptsWriteBehindEarlierOnes() throws IOException {
        for (var attempt = 1; attempt <= 2; attempt++) {
            try (var log = new RunLogs(folder).open("demo", "run", "step")) {
                log.line("attempt " + attempt);
            }
        }
        assertThat(Files.readAllLines(folder.resolve("demo/run/step.log"))).hasSize(2);
    }
}
