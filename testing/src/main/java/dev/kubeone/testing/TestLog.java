package dev.kubeone.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/** Appends a {@link ClassResult} for each test class to the file in the property {@code kubeone.testLog}. */
public final class TestLog implements TestExecutionListener {
    private static final Path STAT = Path.of("/proc/stat");
    private static final long MS_PER_TICK = 10;

    private final Map<String, Running> running = new HashMap<>();
    private long chargedMs = busyMs();

    private static final class Running {
        final long beganNanos = System.nanoTime();
        long cpuMs;
        String skipped = "";
        int passed;
        int failed;
        int errors;
        int omitted;
    }

    @Override
    public synchronized void executionStarted(TestIdentifier test) {
        if (isClass(test)) {
            charge();
            running.put(className(test), new Running());
        }
    }

    @Override
    public synchronized void executionSkipped(TestIdentifier test, String reason) {
        var owner = running.get(className(test));
        if (owner == null) {
            append(new ClassResult(simpleName(test), 0, 0, reason, 0, 0, 0, 1));
        } else {
            owner.skipped = reason;
            owner.omitted++;
        }
    }

    @Override
    public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
        var owner = running.get(className(test));
        if (owner == null) {
            return;
        }
        if (result.getStatus() == TestExecutionResult.Status.ABORTED) {
            owner.skipped = result.getThrowable().map(Throwable::getMessage).orElse("no reason given");
            owner.omitted++;
        } else if (result.getThrowable()
                .filter(AssertionError.class::isInstance)
                .isPresent()) {
            owner.failed++;
        } else if (result.getStatus() == TestExecutionResult.Status.FAILED) {
            owner.errors++;
        } else if (test.isTest()) {
            owner.passed++;
        }
        if (isClass(test)) {
            charge();
            running.remove(className(test));
            var wallMs = (System.nanoTime() - owner.beganNanos) / 1_000_000;
            append(new ClassResult(
                    simpleName(test),
                    wallMs,
                    owner.cpuMs,
                    owner.skipped,
                    owner.passed,
                    owner.failed,
                    owner.errors,
                    owner.omitted));
        }
    }

    private void charge() {
        var now = busyMs();
        running.values().forEach(each -> each.cpuMs += (now - chargedMs) / running.size());
        chargedMs = now;
    }

    /** Counts the whole machine, because most work happens in servers and containers. Returns 0 except on Linux. */
    private static long busyMs() {
        if (!Files.exists(STAT)) {
            return 0;
        }
        try {
            // The columns are user, nice, system, idle, iowait, irq and softirq.
            var ticks = Files.readAllLines(STAT).get(0).split(" +");
            return MS_PER_TICK
                    * IntStream.of(1, 2, 3, 6, 7)
                            .mapToLong(column -> Long.parseLong(ticks[column]))
                            .sum();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** An ID consists of the engine, the top-level class and its members. */
    private static boolean isClass(TestIdentifier test) {
        return test.getUniqueIdObject().getSegments().size() == 2;
    }

    private static String className(TestIdentifier test) {
        var segments = test.getUniqueIdObject().getSegments();
        return segments.size() < 2 ? "" : segments.get(1).getValue();
    }

    private static String simpleName(TestIdentifier test) {
        return className(test).replaceFirst(".*\\.", "");
    }

    private static void append(ClassResult result) {
        Optional.ofNullable(System.getProperty("kubeone.testLog")).map(Path::of).ifPresent(file -> {
            try {
                Files.createDirectories(file.resolveSibling("."));
                Files.writeString(file, result.line(), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }
}
