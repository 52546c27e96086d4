package dev.kubeone.helm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class NativeHelmTest {
    @Test
    @EnabledOnOs(OS.LINUX)
    void deletesNativeLibraryAfterLoading() throws IOException {
        assertThat(NativeHelm.whyNot()).isEmpty();

        try (var mapped = Files.lines(Path.of("/proc/self/maps"))) {
            assertThat(mapped.filter(line -> line.contains("/helm-java")))
                    .isNotEmpty()
                    .allMatch(line -> line.endsWith(" (deleted)"));
        }
    }

    @Test
    void mappedJarsAreNotMistakenForLibrary() {
        var folder = System.getProperty("java.io.tmpdir");
        var mapped = Stream.of(
                        "/opt/kubeone/lib/helm-java-0.0.21.jar",
                        "/srv/maven/com/marcnuri/helm-java/linux-amd64/0.0.21/linux-amd64-0.0.21.jar",
                        folder + "/kubeone/helm-java-0.0.21.jar",
                        folder + "/helm-java97/helm-linux-amd64.so",
                        folder + "/helm-java97/helm-linux-amd64.so")
                .map(file -> "7f656a200000-7f656b897000 r--p 00000000 fe:00 9994271   " + file);

        assertThat(UnpackedLibrary.unpacked(mapped))
                .containsExactly(Path.of(folder, "helm-java97/helm-linux-amd64.so"));
    }
}
