package dev.kubeone.testing;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

/** Prints the totals of a {@link TestLog}, its slowest classes, and what was skipped. */
public final class TestSummary {
    private static final int NAMED = 3;

    private TestSummary() {}

    /** @param arguments the path of the log, which does not exist if no test ran */
    public static void main(String[] arguments) throws IOException {
        var log = Path.of(arguments[0]);
        if (Files.exists(log)) {
            System.out.print(
                    of(Files.readAllLines(log).stream().map(ClassResult::parse).toList()));
        }
    }

    /** The first line has Surefire's format, which CI servers parse. */
    static String of(List<ClassResult> results) {
        var failed = results.stream().mapToInt(ClassResult::failed).sum();
        var passed = results.stream().mapToInt(ClassResult::passed).sum();
        var errors = results.stream().mapToInt(ClassResult::errors).sum();
        var omitted = results.stream().mapToInt(ClassResult::omitted).sum();
        return """

                Tests run: %d, Failures: %d, Errors: %d, Skipped: %d
                Slowest classes: %s
                Skipped in whole or in part:
                %stesting/target/tests.tsv lists every class. To run the skipped ones, run .ci/run as root on Debian.

                """.formatted(
                passed + failed + errors + omitted, failed, errors, omitted, slowest(results), skipped(results));
    }

    private static String slowest(List<ClassResult> results) {
        return results.stream()
                .sorted(Comparator.comparingLong(ClassResult::wallMs).reversed())
                .limit(NAMED)
                .map(result -> result.name() + " " + result.wallMs() / 1000 + " s")
                .collect(joining(", "));
    }

    private static String skipped(List<ClassResult> results) {
        var byReason = results.stream()
                .filter(result -> !result.skipped().isEmpty())
                .sorted(Comparator.comparing(ClassResult::name))
                .collect(groupingBy(TestSummary::reason, TreeMap::new, mapping(ClassResult::name, toList())));
        return byReason.isEmpty()
                ? "  none\n"
                : byReason.entrySet().stream()
                        .map(group -> "  " + names(group.getValue()) + ": " + group.getKey() + "\n")
                        .collect(joining());
    }

    private static String names(List<String> classes) {
        return classes.size() > NAMED ? classes.size() + " classes" : String.join(", ", classes);
    }

    /** Removes what JUnit puts before a test's own reason. */
    private static String reason(ClassResult result) {
        return result.skipped().replaceFirst("^(.* ==> |Assumption failed: )?(SKIPPED: )?", "");
    }
}
