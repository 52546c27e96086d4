package dev.kubeone.steps.upkeep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.ObservedCluster;
import dev.kubeone.steps.check.ScratchHost;
import dev.kubeone.steps.record.RecordCheck;
import dev.kubeone.steps.scripts.Script;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UpkeepAndRunsTest {
    private static final String RENEWING = "/run/control-plane-upkeep/renewing";

    @TempDir
    private Path root;

    @Test
    void applyAddsTheTimerToEachControlPlaneWithoutAnInterruption() {
        var steps = new ObservedCluster()
                .plan(RunKind.APPLY)
                .steps()
                .filter(step -> step.name().equals("ConfigureUpkeep"))
                .toList();

        assertThat(steps).extracting(PlannedStep::host).containsExactly("cp-1", "cp-2", "cp-3");
        assertThat(steps).noneMatch(PlannedStep::mayInterrupt);
    }

    @Test
    void aRunDoesNotGetTheLockDuringARenewal() throws Exception {
        var host = new ScratchHost(root).file(RENEWING, "");
        var take = Map.of("CLUSTER", "demo", "FILE", "run-lock", "EXPECTED", "", "WANTED", "mine", "CREATE", "true");

        assertThat(host.tryJob(Script.file("record/marks.sh"), take).lines()).contains("run-lock=", "exit code 0");

        Files.delete(root.resolve(RENEWING.substring(1)));
        assertThat(host.tryJob(Script.file("record/marks.sh"), take).lines()).contains("run-lock=mine");
    }

    @Test
    void aRunIsBlockedDuringARenewal() {
        var cluster = new ObservedCluster();
        var seen = new ScratchHost(root).file(RENEWING, "").observeAll(RecordCheck.RECORD.invocation());
        seen.checks().forEach(fact -> cluster.add("cp-2", fact));

        assertThat(ObservedCluster.blockers(cluster.plan(RunKind.APPLY)))
                .containsExactly("ClusterLocked: the upkeep timer is renewing the host's certificates");
    }
}
