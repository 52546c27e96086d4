package dev.kubeone.model.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.plan.StepKind;
import dev.kubeone.model.plan.Subject;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HookStepsTest {
    private static final List<String> LANE = List.of(
            "RunHook/beforeDrain/a",
            "DrainNode",
            "RunHook/afterDrain/b",
            "RunHookJob/beforeUncordon/c",
            "UncordonNode",
            "RunHook/afterUncordon/d");

    @ParameterizedTest
    @CsvSource({"0, ''", "1, c d", "3, c d", "4, d", "6, ''"})
    void aCanceledRunOwesTheHooksThatConcludeABegunDrain(int done, String owed) {
        var steps = new ArrayList<StepStatus>();
        for (var n = 0; n < LANE.size(); n++) {
            steps.add(step("w-1", LANE.get(n), n < done ? StepState.DONE : StepState.CANCELLED, ""));
        }
        LANE.forEach(id -> steps.add(step("w-1", id + "/later", StepState.CANCELLED, "")));
        LANE.forEach(id -> steps.add(step("w-2", id, StepState.CANCELLED, "")));

        assertThat(names(steps)).isEqualTo(owed);
    }

    @Test
    void aQuarantinedHostOwesItsHooksButNotOneThatAnOperatorSkipped() {
        assertThat(names(List.of(
                        step("w-1", "DrainNode", StepState.DONE, ""),
                        step("w-1", LANE.get(3), StepState.SKIPPED, "skipped by ann"),
                        step("w-1", LANE.get(5), StepState.SKIPPED, StepStatus.QUARANTINED + "unreachable"))))
                .isEqualTo("d");
    }

    private static String names(List<StepStatus> steps) {
        return HookSteps.owed(steps).stream()
                .map(step -> step.id().replaceFirst(".*/", ""))
                .collect(Collectors.joining(" "));
    }

    private static StepStatus step(String host, String id, StepState state, String message) {
        return StepStatusBuilder.builder()
                .kind(StepKind.usualFor(id.replaceFirst("/.*", "")))
                .subject(Subject.ofHost(host))
                .warnings(List.of())
                .id(host + "/" + id)
                .name(id.replaceFirst("/.*", ""))
                .host(host)
                .state(state)
                .startedAtMs(state == StepState.DONE ? 1 : 0)
                .message(message)
                .build();
    }
}
