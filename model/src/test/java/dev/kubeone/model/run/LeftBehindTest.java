package dev.kubeone.model.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.plan.StepKind;
import dev.kubeone.model.plan.Subject;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeftBehindTest {
    /** A step with + has succeeded, one with ! has only started, and the others have not started. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            REBOOT  | a/DrainNode+ a/RebootHost+ a/UncordonNode+ b/DrainNode b/UncordonNode | REMAINING_HOSTS [b] reboot --hosts b
            REBOOT  | a/DrainNode! a/RebootHost a/UncordonNode+                   | ''
            REBOOT  | a/DrainNode+ a/RebootHost+ a/UncordonNode!                  | CORDONED [a] reboot --if-required --hosts a
            PATCH   | a/DrainNode+ a/InstallUpdates! a/UncordonNode               | CORDONED [a] patch
            UPGRADE | a/PrefetchUpgrade+ a/KubeadmUpgradeApply b/UpgradeKubelet   | ''
            UPGRADE | a/KubeadmUpgradeApply+ b/UpgradeKubelet c/UpgradeKubelet    | MIXED_VERSIONS [b, c] start-upgrade
            APPLY   | a/DrainNode+ a/UpgradeKubelet! a/UncordonNode               | MIXED_VERSIONS [a] start-upgrade; CORDONED [a] start-upgrade
            RECOVER | a/StopControlPlane+ a/StartControlPlane                     | STOPPED_CONTROL_PLANE [a] etcd recover
            RESTORE | a/StopControlPlane+ b/StopControlPlane+ a/StartControlPlane+ b/StartControlPlane | STOPPED_CONTROL_PLANE [b] restore BACKUP
            RESET   | a/DrainNode+ a/ResetHost+ b/ResetHost                       | UNFINISHED_REMOVAL [b] start-reset
            RESET   | a/DrainNode a/ResetHost                                     | ''
            APPLY   | a/DrainNode! a/ResetHost a/RemoveNode                       | UNFINISHED_REMOVAL [a] apply
            APPLY   | b/PrepareOs! a/DrainNode a/ResetHost a/RemoveNode           | ''
            RESET   | a/DrainNode+ a/ResetHost+                                   | ''
            """)
    void namesWhatWasBegunAndNotConcluded(RunKind kind, String steps, String expected) {
        var left = LeftBehind.of(
                kind, Stream.of(steps.split(" ")).map(LeftBehindTest::step).toList());

        assertThat(left.stream()
                        .map(each -> each.kind() + " " + each.hosts()
                                + each.next().replaceAll("kubeone-client| -m FILE.*", ""))
                        .collect(Collectors.joining("; ")))
                .isEqualTo(expected);
    }

    private static StepStatus step(String text) {
        var parts = text.split("[/+!]", -1);
        return StepStatusBuilder.builder()
                .kind(StepKind.usualFor(parts[1]))
                .subject(Subject.ofHost(parts[0]))
                .warnings(List.of())
                .host(parts[0])
                .name(parts[1])
                .state(text.endsWith("+") ? StepState.DONE : StepState.CANCELLED)
                .startedAtMs(parts.length > 2 ? 1 : 0)
                .build();
    }

    @ParameterizedTest
    @CsvSource({"+, CANCELLED, is still", "!, CANCELLED, may still", "+, SKIPPED, may still"})
    void aCordonIsCertainOnlyAfterAFinishedDrainAndWithoutASkip(String drain, StepState uncordon, String words) {
        var steps = List.of(
                step("a/DrainNode" + drain),
                step("a/UncordonNode").toBuilder().state(uncordon).build());

        assertThat(LeftBehind.of(RunKind.REBOOT, steps).get(0).what()).contains(words);
    }
}
