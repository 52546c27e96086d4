package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.steps.pages.Edit;
import dev.kubeone.steps.pages.Page;
import dev.kubeone.steps.pages.ScratchCopy;
import dev.kubeone.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code docs/contributing/adding-an-operation.md}: nothing about a new kind of run is inherited silently. */
class AddingAnOperationTest {
    private static final String KIND = "model/src/main/java/dev/kubeone/model/plan/RunKind.java";
    private static final String OPERATION = "steps/src/main/java/dev/kubeone/steps/operation/audit/AuditOperation.java";

    @TempDir
    Path directory;

    @Test
    void everyKindOfRunHasAllItsParts() {
        assertThat(new OperationParts().apply(directory).get("missing")).isEmpty();
    }

    @Test
    @Slow
    void reportsAWorkflowAndACommandThatAreNotListed() throws Exception {
        assertThat(build(without("RunWorkflows.java", "Commands.java"))
                        .get("missing")
                        .lines())
                .satisfiesExactly(
                        line -> assertThat(line).contains("AuditWorkflow", "RunWorkflows"),
                        line -> assertThat(line).contains("AUDIT", "StartRunCommand"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Operations.java", "RunContracts.java"})
    @Slow
    void theCompilerNamesASwitchWithoutTheNewKind(String file) {
        assertThatThrownBy(() -> build(without(file, "RunWorkflows.java")))
                .hasMessageContaining("does not cover all possible input values");
    }

    private static Page without(String... files) throws IOException {
        var changed = new HashMap<>(page().changed());
        // Without edits, a file is still compiled again.
        changed.replaceAll(
                (path, edits) -> Stream.of(files).anyMatch(file -> path.endsWith("/" + file)) ? List.of() : edits);
        return new Page(page().added(), changed);
    }

    @Test
    @Slow
    void theCompilerNamesTheMissingProperties() {
        var bare = new Edit(List.of("public enum RunKind {"), List.of("public enum RunKind {", "AUDIT,"));

        assertThatThrownBy(() -> build(new Page(Map.of(), Map.of(KIND, List.of(bare)))))
                .hasMessageContaining("Names,Effect,Role,Confirmation,Unreachable,Facts[]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"guards", "phases"})
    @Slow
    void theCompilerNamesAMissingMethod(String method) throws Exception {
        var code =
                page().added().get(OPERATION).replaceFirst("@Override\\s+(public \\S+) " + method + "\\(", "$1 other(");

        assertThatThrownBy(() -> build(new Page(
                        Map.of(OPERATION, code), Map.of(KIND, page().changed().get(KIND)))))
                .hasMessageContaining("does not override abstract method " + method);
    }

    @Test
    @Slow
    void theOperationOfThePageCompletesByItsMarker() throws Exception {
        assertThat(build(page()))
                .containsEntry("missing", "")
                .containsEntry("first", "CheckControlPlane, RecordCompletion")
                .containsEntry("repeated", "nothing to do")
                .containsEntry("next", "CheckControlPlane, RecordCompletion");
    }

    @Test
    @Slow
    void itTouchesOnlyItsOwnClassesAndTheListsOfThem() throws Exception {
        assertThat(Stream.concat(page().added().keySet().stream(), page().changed().keySet().stream())
                        .map(path -> Path.of(path).getFileName().toString()))
                .containsExactlyInAnyOrder(
                        "AuditOperation.java",
                        "RunKind.java",
                        "Operations.java",
                        "RunContracts.java",
                        "RunWorkflows.java",
                        "AuditCommand.java",
                        "Commands.java");
    }

    /** A switch with a default, or a comparison, would treat a new kind like one of the old ones. */
    @Test
    void noCodeBranchesOnAConstantToDecideWhatARunMayDo() throws Exception {
        var branch = Pattern.compile(
                "[!=]= RunKind\\.[A-Z_]+\\b|switch \\([^\\n]*[kK]ind(\\(\\))?\\) \\{\\s+case (INSTALL|UPGRADE|RECONCILE|RESET|APPLY)\\b");
        var branching = new ArrayList<String>();
        try (var files = Files.walk(Checkout.ROOT)) {
            for (var file : files.filter(
                            path -> Checkout.ROOT.relativize(path).toString().matches("[^/]+/src/main/.*[.]java"))
                    .toList()) {
                if (branch.matcher(Files.readString(file)).find()) {
                    branching.add(file.getFileName().toString());
                }
            }
        }

        // The version that a rehearsed upgrade starts from, the heading of a plan, and two switches without a default.
        assertThat(branching)
                .containsExactlyInAnyOrder(
                        "InitialState.java", "PlanAction.java", "Operations.java", "RunContracts.java");
    }

    private Map<String, String> build(Page page) throws Exception {
        var copy = new ScratchCopy(directory, page);
        copy.compile();
        return copy.seen(OperationParts.class);
    }

    private static Page page() throws IOException {
        return Page.whole("adding-an-operation.md");
    }
}
