package dev.kubeone.steps.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.Example;
import dev.kubeone.steps.Golden;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.step.ScriptStep;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OperationsTest {
    /** Guard names are a public interface, and a dropped guard would otherwise go unnoticed. */
    @Test
    void eachOperationKeepsItsGuards() {
        var text = new StringBuilder();
        for (var kind : List.of(RunKind.INSTALL, RunKind.UPGRADE, RunKind.RECONCILE, RunKind.RESET, RunKind.APPLY)) {
            text.append(kind).append('\n');
            Planner.guards(Operations.of(kind), Example.bareCluster()).stream()
                    .map(Guard::name)
                    .sorted()
                    .forEach(name -> text.append("  ").append(name).append('\n'));
        }

        Golden.check("guard-names.txt", text.toString());
    }

    @Test
    void theMarkerIsWrittenAsItIsAndOnlyOnce(@TempDir Path directory) throws Exception {
        var file = directory.resolve("completed/restore");
        var script = new ProcessBuilder(
                "bash",
                "-c",
                ((ScriptStep<?>) Steps.named("RecordCompletion")).script("").text());
        script.environment().putAll(Map.of("FILE", file.toString(), "MARKER", "@@HOME@@ $(id)"));

        assertThat(script.start().getInputStream())
                .asString(StandardCharsets.UTF_8)
                .contains("changed");
        assertThat(script.start().getInputStream()).isEmpty();
        assertThat(file).hasBinaryContent("@@HOME@@ $(id)".getBytes(StandardCharsets.UTF_8));
    }
}
