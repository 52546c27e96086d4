package dev.kubeone.steps.step;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.PlannedStepBuilder;
import dev.kubeone.model.plan.StepKind;
import dev.kubeone.model.plan.StepPolicy;
import dev.kubeone.model.plan.Subject;
import dev.kubeone.steps.scripts.Script;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ScriptReportTest {
    private static final PlannedStep STEP = PlannedStepBuilder.builder()
            .after(List.of())
            .kind(StepKind.usualFor("Step"))
            .subject(Subject.ofHost("cp-1"))
            .differences(List.of())
            .id("cp-1/Step")
            .name("Step")
            .host("cp-1")
            .title("do it")
            .reason("")
            .inputs(Map.of())
            .policy(StepPolicy.DEFAULT)
            .build();

    @Test
    void aFailureHasItsReasonAndWhatToDo() throws IOException {
        assertThat(failure(said("fail \"apt is → locked\" \"wait, then retry\"")))
                .isEqualTo(new Failure(
                        FailureKind.COMMAND_FAILED, "do it", "cp-1", "apt is → locked", "wait, then retry"));
    }

    @Test
    void scriptCanRequestOperatorDecision() throws IOException {
        assertThat(failure(said("fail --decision \"it was put back\" \"look at its log\"")))
                .isEqualTo(new Failure(
                        FailureKind.WAITING_FOR_DECISION, "do it", "cp-1", "it was put back", "look at its log"));
    }

    @Test
    void jobsOfAnOlderVersionAreUnderstood() {
        assertThat(failure(List.of("kubeone: failed apt is locked → wait, then retry")))
                .isEqualTo(
                        new Failure(FailureKind.COMMAND_FAILED, "do it", "cp-1", "apt is locked", "wait, then retry"));
    }

    @Test
    void reportsLastLinesOnUnexplainedExit() {
        var failure = failure(List.of("E: broken"));

        assertThat(failure.why()).isEqualTo("the script exited with code 1: E: broken");
        assertThat(failure.next()).startsWith("read /runs/x.log on the worker");
    }

    @Test
    void aPackageManagersLastWordsDoNotHideItsReason() {
        assertThat(failure(List.of(
                                "dpkg (subprocess): unable to execute a script: Permission denied",
                                "dpkg: error processing package containerd.io (--configure):",
                                " its script returned error exit status 2",
                                "Errors were encountered while processing:",
                                " containerd.io",
                                "E: Sub-process /usr/bin/dpkg returned an error code (1)"))
                        .why())
                .contains("unable to execute a script: Permission denied");
    }

    @Test
    void reportsChanges() {
        var report = new ScriptReport();
        List.of("kubeone: changed a", "x", "kubeone: changed b", "kubeone: changed a", "kubeone: changed c")
                .forEach(report::line);
        report.line("kubeone: changed d");
        assertThat(report.summary()).isEqualTo("a, b, c and 1 more");
        assertThat(new ScriptReport().summary()).isEqualTo("up to date");
    }

    private static Failure failure(List<String> lines) {
        var report = new ScriptReport();
        lines.forEach(report::line);
        return report.failure(STEP, 1, lines, "/runs/x.log on the worker").failure();
    }

    /** Returns the output of running the line after the prelude. */
    private static List<String> said(String line) throws IOException {
        var script = Script.file("scripts/prelude.sh").withoutPrelude() + "\n" + line;
        var bash = new ProcessBuilder("bash", "-c", script)
                .redirectErrorStream(true)
                .start();
        return new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                .lines()
                .toList();
    }
}
