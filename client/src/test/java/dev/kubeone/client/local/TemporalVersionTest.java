package dev.kubeone.client.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class TemporalVersionTest {
    @Test
    void composeRunsTheVersionsOfTheLocalMode() throws IOException {
        var images = Files.readString(Path.of("../docker-compose.yml"))
                .lines()
                .filter(line -> line.contains("docker.io/temporalio/"))
                .map(line -> line.substring(line.lastIndexOf('/') + 1))
                .distinct()
                .toList();
        var server = TemporalVersion.of(TemporalVersion.SERVER);

        assertThat(images)
                .isEqualTo(List.of(
                        "admin-tools:" + server,
                        "server:" + server,
                        "ui:" + TemporalVersion.of(TemporalVersion.WEB_UI)));
    }
}
