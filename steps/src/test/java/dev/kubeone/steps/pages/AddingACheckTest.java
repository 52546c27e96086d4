package dev.kubeone.steps.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.check.ScratchHost;
import dev.kubeone.steps.index.HostChecks;
import dev.kubeone.testing.Slow;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code docs/contributing/adding-a-check.md}: a host check is one directory and one index line. */
@Slow
public class AddingACheckTest {
    private static final String STEPS = "steps/src/main/java/dev/kubeone/steps/";

    /** Runs inside the scratch copy. */
    public static final class Inside implements Function<Path, Map<String, String>> {
        @Override
        public Map<String, String> apply(Path sources) {
            var host = new ScratchHost(sources.resolve("host")).file("/etc/systemd/system/k3s-agent.service", "");
            HostChecks.ALL.stream().filter(check -> check.name().equals("k3s")).forEach(host::observe);
            return Map.of("messages", host.messages().toString());
        }
    }

    @Test
    void theCheckOfThePageBlocksAnInstall(@TempDir Path directory) throws Exception {
        var copy = new ScratchCopy(directory, Page.whole("adding-a-check.md"));
        copy.compile();

        assertThat(copy.seen(Inside.class).get("messages"))
                .contains("NoK3s: k3s is installed: /etc/systemd/system/k3s-agent.service");
    }

    @Test
    void itTouchesOneDirectoryAndOneLine() throws Exception {
        var page = Page.whole("adding-a-check.md");

        assertThat(page.added().keySet()).allMatch(path -> path.startsWith(STEPS + "k3s/"));
        assertThat(page.changed()).containsOnlyKeys(STEPS + "index/HostChecks.java");
        assertThat(page.changed().get(STEPS + "index/HostChecks.java"))
                .singleElement()
                .satisfies(
                        edit -> assertThat(edit.after()).hasSize(edit.before().size() + 1));
    }
}
