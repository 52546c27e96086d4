package dev.kubeone.steps.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.testing.Slow;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code docs/contributing/writing-a-step.md}: a step is two files and one index line. */
@Slow
class WritingAStepTest {
    private static final String SCRIPT = "catalog/src/main/resources/catalog/os/debian/KeepTime.sh";

    @TempDir
    Path folder;

    @Test
    void theStepOfThePageIsAStepOfTheProduct() throws Exception {
        var copy = new ScratchCopy(folder, page());
        copy.compile();

        assertThat(copy.seen(AddedStep.class))
                .containsEntry("missing", "[]")
                .containsEntry("unread", "[]")
                .containsEntry("variants", "[debian]")
                .containsEntry("steps", "1")
                .containsEntry("title", "keep the clock right")
                .containsEntry("reason", "the clock is more than a second off")
                .containsEntry("inputs", "{FAMILY=debian, TIME_SERVER=}")
                .hasEntrySatisfying("script", script -> assertThat(script).contains("chronyc -a makestep"));
    }

    @Test
    void itIsTwoFilesAndALineOfAFeature() throws Exception {
        assertThat(page().added()).containsOnlyKeys(SCRIPT, "steps/src/main/java/dev/kubeone/steps/os/KeepTime.java");
        assertThat(page().changed()).containsOnlyKeys("steps/src/main/java/dev/kubeone/steps/os/OperatingSystem.java");
    }

    @Test
    void itsScriptPassesShellcheck() throws Exception {
        var shellcheck =
                "command -v shellcheck >/dev/null || { cat >/dev/null; exit 77; }; shellcheck -s bash -e SC2034 -";
        var process = new ProcessBuilder("sh", "-c", shellcheck)
                .redirectErrorStream(true)
                .start();
        try (var script = process.getOutputStream()) {
            script.write(page().added().get(SCRIPT).getBytes(StandardCharsets.UTF_8));
        }
        var said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        var code = process.waitFor();
        Assumptions.assumeTrue(code != 77, "shellcheck is not installed");
        assertThat(code).as(said).isZero();
    }

    private static Page page() throws Exception {
        return Page.whole("writing-a-step.md");
    }
}
