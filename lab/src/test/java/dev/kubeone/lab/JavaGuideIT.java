package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.testing.NeedsLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Runs the program and the command of {@code docs/guides/java.md} against the shipped libraries, in local mode. */
@NeedsLab
@ResourceLock(LabHosts.THIRD_LANE)
class JavaGuideIT {
    @Test
    void theProgramInstallsAClusterThatTheCommandLineAgreesWith(@TempDir Path directory) throws IOException {
        var guide = Checkout.read("docs/guides/java.md");
        Files.writeString(directory.resolve("Apply.java"), guide.split("```java\n|```\n")[1]);
        Files.writeString(directory.resolve("kubeone.yaml"), LocalWorkerUpgradeIT.MANIFEST);
        var command = guide.lines()
                .filter(line -> line.startsWith("$ "))
                .findFirst()
                .orElseThrow()
                .substring(2);

        try (var local = new LocalClient(directory)) {
            assertThat(local.shell(command).mustSucceed().output())
                    .contains("% RUNNING")
                    .contains("100% DONE\nprod: DONE\n");
            assertThat(local.shell(command).mustSucceed().output()).contains("prod: NOTHING_TO_DO\n");
            assertThat(local.client("apply", "-y").mustSucceed().output()).containsIgnoringCase("nothing to do");
        }
    }
}
