package dev.kubeone.model.messages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.plan.PlannedStepBuilder;
import dev.kubeone.model.plan.StepKind;
import dev.kubeone.model.plan.StepPolicy;
import dev.kubeone.model.plan.Subject;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Verifies that a step receives only what it needs, because every input is stored in the history. */
class ObjectSourceTest {
    private static final FileBundle FILES =
            FileBundle.ofAddons("abc", "YXJjaGl2ZQ==").withCredentials(Map.of("cloud-controller", "sealed:x"));

    private static ObjectSource source(Map<String, String> inputs) {
        var step = PlannedStepBuilder.builder()
                .after(List.of())
                .kind(StepKind.usualFor("A"))
                .subject(Subject.ofHost("cluster"))
                .differences(List.of())
                .id("cluster/A")
                .name("A")
                .host("cluster")
                .title("a")
                .reason("")
                .inputs(inputs)
                .policy(StepPolicy.DEFAULT)
                .build();
        return ObjectSource.of(step, null, FILES);
    }

    @Test
    void aStepWithoutObjectsGetsNothing() {
        assertThat(source(Map.of("DIGEST", "abc"))).isNull();
    }

    @Test
    void addonsDirectoryGoesOnlyToItsStep() {
        assertThat(source(Map.of("OBJECTS", "", "DIGEST", "abc")).files())
                .isEqualTo(FileBundle.ofAddons("abc", "YXJjaGl2ZQ=="));
    }

    @Test
    void componentNeedsOnlyTheManifest() {
        assertThat(source(Map.of("OBJECTS", "a/B/c", "DIGEST", "def")).files()).isEqualTo(FileBundle.EMPTY);
    }

    @Test
    void credentialsAreForTheComponentThatSignsIn() {
        assertThat(source(Map.of("OBJECTS", "a/B/c", "DIGEST", "def", "CLOUD", "true"))
                        .files())
                .isEqualTo(FileBundle.EMPTY.withCredentials(FILES.credentials()));
    }
}
