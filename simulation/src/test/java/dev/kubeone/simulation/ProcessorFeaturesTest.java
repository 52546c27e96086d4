package dev.kubeone.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.model.plan.RunKind;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessorFeaturesTest {
    @Test
    void aBaselineProcessorBlocksOnlyAComponentThatNeedsMore(@TempDir Path folder) {
        var harness = new StepHarness(folder);
        harness.fault("w-1", "facts: {check.os: \"missingCpuFlags\\tpopcnt\"}");
        var external = ExampleCluster.named("demo");
        var canal = ManifestReader.of("""
                apiVersion: kubeone.k8c.io/v1beta2
                kind: KubeOneCluster
                name: demo
                versions: {kubernetes: 1.34.4}
                cloudProvider: {none: {}}
                controlPlane: {hosts: [{publicAddress: 192.0.2.11, hostname: cp-1}]}
                staticWorkers: {hosts: [{publicAddress: 192.0.2.14, hostname: w-1}]}
                """).read().manifest();

        assertThat(harness.plan(RunKind.APPLY, external, RunOptions.NONE).blockers())
                .isEmpty();
        assertThat(harness.plan(RunKind.APPLY, canal, RunOptions.NONE).blockers())
                .singleElement()
                .extracting(Blocker::sentence)
                .asString()
                .contains("w-1", "canal needs processor features that the host lacks: popcnt", "processor model");
    }
}
