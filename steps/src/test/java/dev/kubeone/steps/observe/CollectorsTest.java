package dev.kubeone.steps.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.facts.CheckFact;
import dev.kubeone.steps.check.Collected;
import dev.kubeone.steps.check.ScratchHost;
import dev.kubeone.steps.scripts.Script;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A collector that fails or hangs loses only its own facts. */
class CollectorsTest {
    @TempDir
    Path directory;

    @Test
    void eachCollectorHasItsOwnResult() {
        var facts = collect(
                collector("a", 1, "fact first 1; sleep 600; fact second 2"),
                collector("b", 60, "printf 'no such file' >&2; false; fact never"),
                collector("c", 60, "printf noise >&2; fact pair $'x\\ty\\nz' ''"));

        assertThat(facts)
                .containsExactly(
                        CheckFact.of("a.first", "1"),
                        CheckFact.of("a.incomplete", "a", "timed out after 1 s in sleep"),
                        CheckFact.of("b.incomplete", "b", "the script exited with code 1: no such file"),
                        CheckFact.of("c.pair", "x y z", ""));
    }

    /** The child leaves the process group and keeps the pipe open, as a process that hangs in the kernel does. */
    @Test
    void aChildThatSurvivesTheKillIsNotAwaited() throws Exception {
        var pid = directory.resolve("pid");
        var facts = collect(collector("a", 1, "setsid bash -c 'echo $$ >" + pid + "; exec sleep 600'"));

        var child = ProcessHandle.of(Long.parseLong(Files.readString(pid).strip()));
        assertThat(child.map(ProcessHandle::destroyForcibly)).contains(true);
        assertThat(facts).containsExactly(CheckFact.of("a.incomplete", "a", "timed out after 1 s in bash"));
    }

    @ParameterizedTest
    @CsvSource({"false, 2, true", "unknown etcd slow, 2, true", "true, 1, false"})
    void retriesInconclusiveCollector(String first, int runs, boolean second) throws Exception {
        var count = directory.resolve("count");
        var facts = collect(collector(
                "a",
                60,
                "echo >>" + count + "; if (($(wc -l <" + count + ") == 1)); then " + first + "; else fact second; fi"));

        assertThat(Files.readAllLines(count)).hasSize(runs);
        assertThat(facts).isEqualTo(second ? List.of(CheckFact.of("a.second")) : List.of());
    }

    @Test
    void longLinesOfParallelCollectorsStayWhole() {
        var script = "for _ in {1..20}; do raw $collector \"$(printf 'é€%s\\n' {1..3000})\"; done";
        var output =
                host().output(HostObserver.script(Stream.of(collector("a", 60, script), collector("b", 60, script))));

        var expected = IntStream.rangeClosed(1, 3000).mapToObj(n -> "é€" + n).collect(Collectors.joining("\n"));
        assertThat(new Collected(output).allRaw("a")).hasSize(20).containsOnly(expected);
        assertThat(new Collected(output).allRaw("b")).hasSize(20).containsOnly(expected);
    }

    @ParameterizedTest
    @CsvSource({"PRIVATE KEY, true", "EC PRIVATE KEY, true", "RSA PRIVATE KEY, false"})
    void privateKeysStayOnTheHost(String type, boolean complete) {
        var key = "-----BEGIN " + type + "-----\nmarker\n" + (complete ? "-----END " + type + "-----" : "");
        var output = host().file("/etc/both.pem", "before\n" + key + (complete ? "between" + key : ""))
                .output(HostObserver.script(Stream.of(collector("a", 60, "show " + directory + "/etc/both.pem"))));

        assertThat(output).doesNotContain("marker");
        assertThat(new Collected(output).raw("/etc/both.pem")).contains(complete ? "before\nbetween" : "before\n");
    }

    @Test
    void aCollectorThatTimesOutLeavesNoProcess() throws Exception {
        var pid = directory.resolve("pid");

        collect(collector("a", 1, "sleep 600 & echo $! >" + pid + "; wait"));

        var child = ProcessHandle.of(Long.parseLong(Files.readString(pid).strip()));
        // A killed process exits when it is next scheduled. An unreaped one has no command line.
        Awaitility.await()
                .atMost(Duration.ofSeconds(60))
                .untilAsserted(
                        () -> assertThat(child.flatMap(process -> process.info().commandLine()))
                                .isEmpty());
    }

    private ScratchHost host() {
        return new ScratchHost(directory);
    }

    private static String collector(String name, int limit, String script) {
        return "collect %s %s %d %s\"$(cat <<'END'\n%s\nEND\n)\""
                .formatted(
                        name,
                        name,
                        limit,
                        "'" + Script.file("check/functions.sh").withoutPrelude().replace("'", "'\\''") + "'",
                        script);
    }

    private List<CheckFact> collect(String... collectors) {
        return host().run(HostObserver.script(Stream.of(collectors))).checks();
    }
}
