package dev.kubeone.steps.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.Example;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.record.SupersededManifest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TroubleshootingPageTest {
    @Test
    void hasOneEntryForEachGuard() throws IOException {
        var page = Files.readString(Path.of("../docs/guides/troubleshooting.md"));
        var section = page.substring(page.indexOf("\n## Guards\n"));
        var entries =
                Pattern.compile("(?m)^\\| `(\\w+)`").matcher(section).results().map(match -> match.group(1));
        var guards = Arrays.stream(RunKind.values())
                .flatMap(kind -> Stream.of(
                                Example.bareCluster(), Example.bareCluster().to("1.30.3"))
                        .flatMap(view -> Planner.guards(Operations.of(kind), view).stream()))
                .map(Guard::name)
                .distinct();

        assertThat(entries)
                .containsExactlyInAnyOrderElementsOf(Stream.concat(guards, Stream.of(SupersededManifest.GUARD))
                        .toList());
    }
}
