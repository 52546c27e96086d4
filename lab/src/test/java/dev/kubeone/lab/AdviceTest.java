package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.lab.Program.Ended;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdviceTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            run kubeone-client apply first       | did not help
            pass --restart-workloads             | did not help
            to continue regardless, pass --force | names no command or flag
            """)
    void aRefusalThatRemainsFails(String advice, String why) {
        var refusal = new Ended(21, "  x it is unsafe [Guard]\n    → " + advice + "\n", Duration.ZERO);

        assertThatThrownBy(() -> Advice.follow(List.of("restore"), command -> refusal))
                .hasMessageContaining(why);
    }
}
