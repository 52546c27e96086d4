package dev.kubeone.steps.watchdog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.manifest.ApiEndpoint;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.Example;
import dev.kubeone.steps.ObservedCluster;
import dev.kubeone.steps.check.ScratchHost;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfigureWatchdogTest {
    @Test
    void applyAddsItToEachControlPlaneOfARunningClusterWithoutAnInterruption() {
        var steps = new ObservedCluster()
                .plan(RunKind.APPLY)
                .steps()
                .filter(step -> step.name().equals("ConfigureWatchdog"))
                .toList();

        assertThat(steps).extracting(PlannedStep::host).containsExactly("cp-1", "cp-2", "cp-3");
        assertThat(steps).noneMatch(PlannedStep::mayInterrupt);
        var inputs = new ConfigureWatchdog.Inputs(steps.get(1).inputs().get("CONTROL_PLANES"));
        assertThat(ConfigureWatchdog.files(inputs, Example.controlPlane("cp-2", "192.0.2.12"))
                        .watchdogService())
                .contains("api-watchdog.sh https://192.0.2.11:6443 https://192.0.2.13:6443\n");
    }

    @Test
    void theManifestCanTurnItOff() {
        var manifest = Example.manifest().toBuilder()
                .apiEndpoint(new ApiEndpoint("192.0.2.10", 6443, List.of(), "", null, false))
                .build();
        var bare = Example.wanted(manifest, Example.facts(manifest, UnaryOperator.identity()));
        var shrunk = Example.wanted(
                manifest,
                Example.facts(
                        manifest,
                        host -> host.toBuilder()
                                .files(Map.of(ConfigureWatchdog.UNIT, "digest"))
                                .build()));

        assertThat(new ConfigureWatchdog().needed(bare, bare.controlPlanes().get(0)))
                .isEmpty();
        assertThat(new ConfigureWatchdog().needed(shrunk, shrunk.controlPlanes().get(0)))
                .map(PlannedStep::title)
                .contains("remove the API watchdog");
    }

    @Test
    void onlyAnInstalledUnitCountsAsStopped(@TempDir Path root) {
        var host = new ScratchHost(root);
        assertThat(host.observe(WatchdogCheck.WATCHDOG).stopped()).isFalse();

        host.file(ConfigureWatchdog.UNIT, "");
        assertThat(host.observe(WatchdogCheck.WATCHDOG).stopped()).isTrue();
    }
}
