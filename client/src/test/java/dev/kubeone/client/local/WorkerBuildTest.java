package dev.kubeone.client.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkerBuildTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0.1.0.5 2026-12-02T00:00:00Z | 0.1.0.5 2026-12-01T00:00:00Z | true  | false
            0.1.0.5 2026-12-01T00:00:00Z | 0.1.0.5 2026-12-02T00:00:00Z | false | false
            0.1.0.5 2026-12-01T00:00:00Z | 0.1.0.5 2026-12-01T00:00:00Z | false | false
            0.1.0.5 2026-12-01T00:00:00Z | 0.1.0 2026-12-02T00:00:00Z   | true  | true
            0.1.0 2026-12-02T00:00:00Z   | 0.1.0.5 2026-12-01T00:00:00Z | false | false
            0.1.0 2027-02-01T00:00:00Z   | 0.5.0.5 2027-01-01T00:00:00Z | false | false
            0.5.0.5 2027-01-01T00:00:00Z | 0.1.0 2027-02-01T00:00:00Z   | true  | true
            0.10.0.5 00aa                | 0.9.0.5 ffbb                 | true  | true
            0.1.0.5 00aa                 | 0.1.0.5 ffbb                 | true  | false
            0.1.0.5 00aa                 | ''                           | true  | true
            ''                           | ''                           | false | false
            """)
    void onlyAnEarlierWorkerIsReplaced(String installed, String running, boolean replaces, boolean laterRelease) {
        assertThat(new WorkerBuild(installed).supersedes(new WorkerBuild(running)))
                .isEqualTo(replaces);
        assertThat(new WorkerBuild(installed).isLaterReleaseThan(new WorkerBuild(running)))
                .isEqualTo(laterRelease);
    }

    @Test
    void theStateFormatExtendsTheVersion(@TempDir Path home) throws IOException {
        var launcher = Files.createDirectory(home.resolve("bin")).resolve("kubeone-worker");
        Files.writeString(Files.createDirectory(home.resolve("lib")).resolve("build"), "1.2.0-rc.1 00aa\n");
        assertThat(WorkerBuild.installed(launcher).text()).isEqualTo("1.2.0-rc.1 00aa");

        Files.writeString(home.resolve("lib/format"), "5\n");
        assertThat(WorkerBuild.installed(launcher).text()).isEqualTo("1.2.0.5-rc.1 00aa");
    }
}
