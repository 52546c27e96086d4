package dev.kubeone.client.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.client.Samples;
import dev.kubeone.client.terminal.Colors;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.model.plan.Lane;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.Stage;
import dev.kubeone.model.run.RunState;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Text output does not repeat steps, warnings, blockers or advice. */
final class CompactOutputTest {
    @Test
    void commonStepsArePrintedOnceAndEachHostKeepsItsOrder() {
        var plan = plan(
                lane("cp-1", "a", "b", "init", "z"),
                lane("cp-2", "a", "b", "join", "z"),
                lane("cp-3", "a", "b", "join", "z"),
                lane("w-1", "a", "b"));

        assertThat(String.join("\n", PlanText.lines(plan, Colors.PLAIN, false))).contains("""
                cp-1, cp-2, cp-3, w-1
                  + a  swap is on
                  + b  swap is on

                cp-1
                  + init  swap is on
                  + z     swap is on

                cp-2, cp-3
                  + join  swap is on
                  + z     swap is on

                14 steps on 4 hosts""");
        assertThat(PlanText.lines(plan, Colors.PLAIN, true)).contains("cp-1", "cp-2", "cp-3", "w-1");
    }

    @Test
    void identicalWarningsOfHostsArePrintedOnce() {
        var warnings = List.of("w-1: low memory", "etcd: low memory", "w-2: low memory", "w-2: slow disk");
        var plan = plan(lane("w-1", "a"), lane("w-2", "a")).toBuilder()
                .warnings(warnings)
                .build();

        assertThat(PlanText.lines(plan, Colors.PLAIN, false))
                .containsSequence(
                        "Warnings", "  - w-1, w-2: low memory", "  - etcd: low memory", "  - w-2: slow disk", "");
    }

    @Test
    void identicalBlockersArePrintedOnceAndAllListsEveryHost() {
        var blockers = IntStream.rangeClosed(1, 9)
                .mapToObj(n -> Blocker.of("Cpus", "w-" + n, "1 CPU", "add one"))
                .toList();

        assertThat(BlockerText.lines(blockers, false))
                .containsExactly("  x w-1, w-2, w-3 … w-9 (9 hosts): 1 CPU [Cpus]", "    → add one");
        assertThat(BlockerText.lines(blockers, true).get(0)).contains("w-4, w-5");
    }

    @Test
    void aBlockerHasOneLineOfAdvice() {
        assertThat(blocker("down → start it", "start it")).containsExactly("  x down [G]", "    → start it");
        assertThat(blocker("down → start it.", "or remove it"))
                .containsExactly("  x down [G]", "    → start it; or remove it");
        assertThat(blocker("1.32 → 1.34 skips a release", "use 1.33"))
                .containsExactly("  x 1.32 → 1.34 skips a release [G]", "    → use 1.33");
    }

    @Test
    void aFailureThatQuotesItselfIsPrintedOnce() {
        var inner = new Failure(FailureKind.RUNTIME, "connect", "w-1", "timed out", "start it");
        var outer =
                new Failure(FailureKind.RUNTIME, "connect", "w-1", "w-1: connect: timed out → start it", "start it");

        assertThat(FailureText.of(outer)).isEqualTo(inner.sentence());
        assertThat(FailureText.of(outer, RunState.REFUSED)).isEqualTo("w-1: timed out → start it");
        assertThat(FailureText.ofStep(outer, "w-1", "connect")).isEqualTo("timed out → start it");
    }

    private static List<String> blocker(String why, String next) {
        return BlockerText.lines(List.of(Blocker.of("G", "", why, next)), false);
    }

    private static Plan plan(Lane... lanes) {
        return Samples.plan().toBuilder()
                .hosts(Stream.of(lanes).map(Lane::title).toList())
                .stages(List.of(Stage.of("Prepare", List.of(lanes))))
                .kept(List.of())
                .warnings(List.of())
                .build();
    }

    private static Lane lane(String host, String... titles) {
        return new Lane(
                host,
                Stream.of(titles)
                        .map(title -> Samples.prepare(host).toBuilder()
                                .id(host + "/" + title)
                                .name(title)
                                .title(title)
                                .build())
                        .toList());
    }

    @Test
    void bookkeepingIsShownOnlyWithVerbose() {
        var plan = plan(lane("cp-1", "a", "RecordCompletion")).toBuilder()
                .action("renew the certificates")
                .build();

        assertThat(String.join("\n", PlanText.lines(plan, Colors.PLAIN, false)))
                .contains("Plan for prod: renew the certificates", "2 steps (1 shown only with -v)")
                .doesNotContain("RecordCompletion");
        assertThat(String.join("\n", PlanText.lines(plan, Colors.PLAIN, true))).contains("+ RecordCompletion");
    }
}
