package dev.kubeone.client.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.client.Samples;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MachinesCommandsTest extends CommandCase {
    @BeforeEach
    void aClusterThatRan() {
        cluster.plans(Samples.plan(), Samples.nothingToDo());
        assertThat(run("start-install", "-y")).as(err()).isZero();
    }

    @Test
    void machinesAreListedWithTheirNodes() {
        assertThat(run("machines", "list", "prod")).as(err()).isZero();
        assertThat(out()).contains("pool-a-x2x", "node-7", "Ready");

        assertThat(run("machinedeployments", "list", "prod")).isZero();
        assertThat(out()).contains("pool-a", "rolled out");
    }

    @Test
    void aMachineDeploymentIsScaledAndPaused() {
        assertThat(run("machinedeployments", "scale", "prod", "pool-a", "5")).isZero();
        assertThat(out()).contains("1 of 5 machines at v1.34.4");
        assertThat(err()).contains("The next apply restores the replica count");

        assertThat(run("machinedeployments", "pause", "prod", "pool-a")).isZero();
        assertThat(out()).contains("paused");
        assertThat(run("machinedeployments", "scale", "prod", "pool-a", "-1")).isEqualTo(2);
    }
}
