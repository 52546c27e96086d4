package dev.kubeone.testing;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Holds back what tests print, and shows it only for those that fail. {@code -Dkubeone.output=all} turns that off.
 *
 * <p>Output of a test's own thread belongs to that test. Output of any other thread belongs to all that are running.
 */
public final class TestOutput implements TestExecutionListener {
    private static final int MOST_CAUSES = 10;

    /** Classes and tests in the order of their start, so each comes after the ones that contain it. */
    private final List<Running> running = new CopyOnWriteArrayList<>();

    private final boolean enabled;
    private PrintStream out = System.out;
    private PrintStream err = System.err;

    private record Running(TestIdentifier test, Thread thread, ByteArrayOutputStream printed) {
        boolean contains(TestIdentifier other) {
            return other.getUniqueIdObject().hasPrefix(test.getUniqueIdObject());
        }
    }

    public TestOutput() {
        this(!"all".equals(System.getProperty("kubeone.output")));
    }

    TestOutput(boolean enabled) {
        this.enabled = enabled;
    }

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        if (enabled) {
            out = System.out;
            err = System.err;
            var held = new PrintStream(new Held(), true, StandardCharsets.UTF_8);
            System.setOut(held);
            System.setErr(held);
        }
    }

    @Override
    public void testPlanExecutionFinished(TestPlan plan) {
        if (enabled) {
            System.setOut(out);
            System.setErr(err);
        }
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        // The root is the engine, which contains every class.
        if (enabled && test.getParentId().isPresent()) {
            running.add(new Running(test, Thread.currentThread(), new ByteArrayOutputStream()));
        }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getStatus() == TestExecutionResult.Status.FAILED) {
            var text = new StringBuilder();
            running.stream()
                    .filter(each -> each.contains(test))
                    .forEach(each -> text.append(each.printed().toString(StandardCharsets.UTF_8)));
            // Maven's summary has the failure itself, but not its causes.
            Stream.iterate(
                            result.getThrowable().map(Throwable::getCause).orElse(null),
                            Objects::nonNull,
                            Throwable::getCause)
                    .limit(MOST_CAUSES)
                    .forEach(cause -> text.append("Caused by: ").append(cause).append('\n'));
            if (!text.isEmpty()) {
                var owner = test.getUniqueIdObject().getSegments().get(1).getValue();
                out.println("Output of " + owner + " " + test.getDisplayName() + ":\n" + text);
            }
        }
        running.removeIf(each -> each.test().equals(test));
    }

    private Collection<Running> printing() {
        var all = List.copyOf(running);
        var own = all.stream()
                .filter(each -> each.thread().equals(Thread.currentThread()))
                .toList();
        if (!own.isEmpty()) {
            return List.of(own.get(own.size() - 1));
        }
        return all.stream()
                .filter(each -> all.stream()
                                .filter(other -> each.contains(other.test()))
                                .count()
                        == 1)
                .toList();
    }

    private final class Held extends OutputStream {
        @Override
        public void write(int single) {
            write(new byte[] {(byte) single}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            printing().forEach(each -> each.printed().write(bytes, offset, length));
        }
    }
}
