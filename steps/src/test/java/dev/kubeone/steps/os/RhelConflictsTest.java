package dev.kubeone.steps.os;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.check.ScratchHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RhelConflictsTest {
    @ParameterizedTest
    @CsvSource({"podman buildah crun,''", "podman runc,podman runc"})
    void podmanConflictsOnlyIfItUsesRunc(String installed, String conflicts, @TempDir Path root) throws IOException {
        var output = new ScratchHost(root)
                .command("rpm", "[[ ' " + installed + " ' == *\" $2 \"* ]]")
                .command("retired_sources", "true")
                .command("fact", "echo \"$2\"")
                .commands(Files.readString(Path.of("../catalog/src/main/resources/catalog/os/rhel/observe.sh"))
                        + "\npackage_facts");

        assertThat(String.join(" ", output.lines().toList())).isEqualTo(conflicts);
    }
}
