package dev.kubeone.testing;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

/** Prints the slowest classes of a {@link TestLog}, the skipped ones, and the commands that run more tests. */
public final class TestSummary {
    private static final int SLOWEST = 20;

    private TestSummary() {}

    /** @param arguments the path of the log, which does not exist if no test ran */
    public static void main(String[] arguments) throws IOException {
        var log = Path.of(arguments[0]);
        var lines = Files.exists(log) ? Files.readAllLines(log) : List.<String>of();
        System.out.print(of(lines.stream().map(ClassResult::parse).toList()));
    }

    static String of(List<ClassResult> results) {
        return """

                Slowest test classes:
                  wall s   CPU s
                %s
                Skipped in whole or in part:
                %s
                To run more tests, as root on Debian (see docs/contributing/testing.md):
                  .ci/run                 installs their tools, and adds the real Temporal server and lab hosts
                  .ci/run nightly         long scenarios on lab clusters, and slow tests without a cluster
                  .ci/run release         conformance, benchmarks, scale, a large backup and a virtual machine

                """.formatted(slowest(results), skipped(results));
    }

    private static String slowest(List<ClassResult> results) {
        return results.stream()
                .filter(result -> result.wallMs() >= 1000)
                .sorted(Comparator.comparingLong(ClassResult::wallMs).reversed())
                .limit(SLOWEST)
                .map(result -> "%8d%8d  %s\n".formatted(result.wallMs() / 1000, result.cpuMs() / 1000, result.name()))
                .collect(joining());
    }

    private static String skipped(List<ClassResult> results) {
        var byReason = results.stream()
                .filter(result -> !result.skipped().isEmpty())
                .sorted(Comparator.comparing(ClassResult::name))
                .collect(groupingBy(TestSummary::reason, TreeMap::new, mapping(ClassResult::name, joining(", "))));
        return byReason.isEmpty()
                ? "  none\n"
                : byReason.entrySet().stream()
                        .map(group -> "  " + group.getKey() + "\n    " + group.getValue() + "\n")
                        .collect(joining());
    }

    /** Removes what JUnit puts before a test's own reason. */
    private static String reason(ClassResult result) {
        return result.skipped().replaceFirst("^(.* ==> |Assumption failed: )?(SKIPPED: )?", "");
    }
}
