package dev.kubeone.manifests.reference;

import dev.kubeone.catalog.limits.InputLimit;
import dev.kubeone.manifests.golden.Golden;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LimitsPageTest {
    /** Fails if the page is out of date. Regenerate it with {@code -Dgolden.update=true}. */
    @Test
    void publishedPageMatchesTheConstants() throws IOException {
        var rows = Stream.of(InputLimit.values())
                .map(limit -> "| " + limit.subject() + " | " + limit.text() + " |\n")
                .collect(Collectors.joining());

        Golden.check(Path.of("../docs/reference/limits.md"), """
                # Limits on input

                Input past a limit is refused before anything changes. A megabyte is 1,000,000 bytes.

                | Input | Limit |
                |---|---|
                """ + rows + """

                Packed files of more than 1.4 MB require a [shared store](../guides/production.md#large-addons), which schedules cannot use.

                Templates run in Helm's engine, whose memory has no limit. Helm charts, and functions such as `repeat`, can therefore exhaust a worker's memory.
                """);
    }
}
