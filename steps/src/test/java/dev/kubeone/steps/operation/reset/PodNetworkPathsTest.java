package dev.kubeone.steps.operation.reset;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.scripts.ScriptFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PodNetworkPathsTest {
    /** These belong to the host, or are removed with the binaries. */
    private static final Pattern SHARED =
            Pattern.compile("/(proc|sys|lib/modules|opt/cni/bin|run/(netns|xtables.lock)).*");

    @ParameterizedTest
    @ValueSource(strings = {"canal", "cilium", "flannel"})
    void aResetRemovesWhatThePodNetworkKeepsOnTheHost(String component) throws IOException {
        var wiped = Pattern.compile("(?m)^wipe ((.*\\\\\n)*.*)")
                .matcher(ScriptFiles.text("operation/reset/files.sh"))
                .results()
                .flatMap(match -> Stream.of(match.group(1).split("[\\s\\\\]+")))
                .toList();
        var paths = new ArrayList<String>();
        try (var files = Files.list(Path.of("../catalog/src/main/resources/catalog/components", component))) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                Pattern.compile("hostPath:\\s*\\{?\\s*path: (/[\\w/.]+)")
                        .matcher(Files.readString(file))
                        .results()
                        .forEach(match -> paths.add(match.group(1).replaceFirst("^/var/run/", "/run/")));
            }
        }

        assertThat(paths)
                .filteredOn(path -> !SHARED.matcher(path).matches())
                .isNotEmpty()
                .allMatch(path -> wiped.stream().anyMatch(Path.of(path)::startsWith));
    }
}
