package dev.kubeone.client.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.client.terminal.Colors;
import dev.kubeone.model.plan.Difference;
import java.util.List;
import org.junit.jupiter.api.Test;

class ValueChangesTest {
    private static final List<Difference> DIFFERENCES = List.of(
            Difference.of("etcd's flag quota-backend-bytes", "unset", "4294967296"),
            Difference.missing("/etc/audit.yaml"),
            Difference.of("swap", "on", "off"));

    @Test
    void eachValueHasItsOwnLine() {
        var changes = new ValueChanges(Difference.sentences(DIFFERENCES), DIFFERENCES);

        assertThat(changes.summary()).isEqualTo("/etc/audit.yaml is missing; 2 values differ");
        assertThat(changes.lines(Colors.PLAIN))
                .containsExactly(
                        "      ~ etcd's flag quota-backend-bytes: unset → 4294967296", "      ~ swap: on → off");
    }

    @Test
    void aReasonOfItsOwnIsKept() {
        var changes = new ValueChanges("the host is new", DIFFERENCES);

        assertThat(changes.summary()).isEqualTo("the host is new");
        assertThat(changes.lines(Colors.PLAIN)).isEmpty();
    }
}
