package dev.kubeone.client.follow;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.client.Samples;
import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.output.OutputFormat;
import dev.kubeone.client.run.RunSnapshot;
import dev.kubeone.client.run.RunSource;
import dev.kubeone.client.terminal.Colors;
import dev.kubeone.client.terminal.TerminalSize;
import dev.kubeone.client.watch.LiveView;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.run.RunState;
import dev.kubeone.model.run.RunStatus;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.StringReader;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Verifies that a terminal updates progress lines in place until other output is printed. */
final class RunFollowerTest {
    private static final String IN_PLACE = "\u001b[";

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final PrintStream out = new PrintStream(bytes, true, UTF_8);

    @Test
    void aTransientBlockIsReplacedByTheNext() {
        var follow = follow(Samples.running(), Samples.done());
        follow.untilInSameBlock(status -> status.state() == RunState.RUNNING);
        var before = text();

        follow.until(status -> false);

        assertThat(text().substring(before.length())).startsWith(IN_PLACE);
    }

    @Test
    void anEndedBlockIsNotReplaced() {
        var follow = follow(Samples.running(), Samples.running(), Samples.done());
        follow.until(status -> status.state() == RunState.RUNNING);
        follow.untilInSameBlock(status -> status.state() == RunState.RUNNING);
        follow.endBlock();

        follow.until(status -> false);

        assertThat(text()).doesNotContain(IN_PLACE);
    }

    private String text() {
        return bytes.toString(UTF_8);
    }

    private RunFollower follow(RunStatus... looks) {
        var console = new ConsoleContext(
                out,
                out,
                new BufferedReader(new StringReader("")),
                true,
                true,
                Map.of(),
                Path.of(""),
                Clock.systemUTC());
        var screen = new Screen(console, Colors.PLAIN, OutputFormat.text);
        var view = new LiveView(out, Colors.PLAIN, new TerminalSize(24, 80));
        return new RunFollower(screen, null, new Told(new ArrayDeque<>(List.of(looks))), view);
    }

    /** A fake run that returns the next queued status on each poll. */
    private record Told(Deque<RunStatus> looks) implements RunSource {
        @Override
        public RunSnapshot snapshot() {
            return new RunSnapshot(looks.remove(), "", null);
        }

        @Override
        public void rest(Duration longest) {}

        @Override
        public boolean closed() {
            return false;
        }

        @Override
        public Optional<Plan> plan() {
            return Optional.empty();
        }
    }
}
