package dev.kubeone.model.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class CriticalPathTest {
    @Test
    void stepsRunInSequenceAndLanesInParallel() {
        var stage = stage(lane(step("a"), step("bb")), lane(step("cccc")));

        assertThat(length(stage)).isEqualTo(4);
    }

    @Test
    void aStepStartsAfterOneOfALaneBeforeItsOwn() {
        var stage = stage(lane(step("aaa")), lane(step("b"), step("cc", "aaa")));

        assertThat(length(stage)).isEqualTo(5);
    }

    @Test
    void stagesRunInSequence() {
        assertThat(length(stage(lane(step("aaa")), lane(step("b"))), stage(lane(step("cc")))))
                .isEqualTo(5);
    }

    @Test
    void aStageWithoutLanesTakesNoTime() {
        assertThat(length(stage(lane(step("aaa"))), stage())).isEqualTo(3);
        assertThat(length()).isZero();
    }

    /** A step's duration is the length of its name. */
    private static long length(Stage... stages) {
        return CriticalPath.of(List.of(stages), step -> step.id().length());
    }

    private static Stage stage(Lane... lanes) {
        return Stage.of("stage", List.of(lanes));
    }

    private static Lane lane(PlannedStep... steps) {
        return new Lane("lane", Stream.of(steps).toList());
    }

    private static PlannedStep step(String id, String... after) {
        return PlannedStepBuilder.builder()
                .kind(StepKind.usualFor("Step"))
                .subject(Subject.ofHost("host"))
                .differences(List.of())
                .id(id)
                .name("Step")
                .host("host")
                .title("")
                .reason("")
                .inputs(Map.of())
                .policy(StepPolicy.DEFAULT)
                .after(List.of(after))
                .build();
    }
}
