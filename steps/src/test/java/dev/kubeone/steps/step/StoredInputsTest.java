package dev.kubeone.steps.step;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.planner.Steps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Open runs store the inputs of their steps, so an input that is added to a step must be optional. */
class StoredInputsTest {
    /** Each line has a step and the inputs that it has always had. Add a line for a new step, and never add to a line. */
    private static final Path STORED = Path.of("src/test/resources/stored-inputs.txt");

    @Test
    void noStepRequiresAnInputThatAnOpenRunLacks() throws IOException {
        var stored = Files.readAllLines(STORED).stream()
                .map(line -> List.of(line.split(" ")))
                .collect(Collectors.toMap(words -> words.get(0), words -> words));

        assertThat(Steps.all()).allSatisfy(step -> {
            assertThat(stored).containsKey(step.name());
            assertThat(required(step.inputType()).toList()).as(step.name()).isSubsetOf(stored.get(step.name()));
        });
    }

    private static Stream<String> required(Class<? extends Record> type) {
        return Stream.of(type.getRecordComponents())
                .map(InputVariable::of)
                .filter(variable -> !variable.optional() && !variable.family())
                .flatMap(variable -> variable.nested() ? required(variable.record()) : Stream.of(variable.name()));
    }
}
