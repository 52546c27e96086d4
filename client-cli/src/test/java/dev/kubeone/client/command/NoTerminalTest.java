package dev.kubeone.client.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.client.Samples;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests commands that start a run without a terminal to prompt on. */
final class NoTerminalTest extends CommandCase {
    @Test
    void withoutATerminalAndWithoutYesNothingIsStarted() {
        cluster.plans(Samples.plan());

        assertThat(run("start-install")).isEqualTo(2);

        assertThat(out()).contains("Plan for prod: install Kubernetes 1.34.4");
        assertThat(err()).contains("standard input is not a terminal").contains("add -y");
        assertThat(cluster.ran).isEmpty();
        assertThat(run("status", "prod")).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"start-install", "start-upgrade", "apply", "reconcile"})
    void withoutATerminalAndWithoutYesAnEmptyPlanSucceeds(String command) {
        cluster.plans(Samples.nothingToDo());

        assertThat(run(command)).isZero();
        assertThat(out()).contains("Nothing to do: prod matches the manifest.");
    }

    @Test
    void withoutATerminalAndWithoutYesAnEmptyResetSucceeds() {
        cluster.plans(Samples.reset());

        assertThat(run("start-reset")).isZero();
        assertThat(out()).contains("Nothing to do: prod is not installed on any of its hosts.");
    }

    @Test
    void withoutATerminalAndWithoutYesBlockersAreShown() {
        cluster.plans(Samples.blocked());

        assertThat(run("start-install")).isEqualTo(21);
        assertThat(out()).contains("x cp-1: 1 CPU, 2 are needed [EnoughResources]");
    }

    @Test
    void withoutATerminalTheHintOfAResetWorks() {
        cluster.plans(Samples.reset("cp-1"));

        assertThat(run("start-reset")).isEqualTo(2);
        assertThat(err()).contains("add -y");
        assertThat(out()).contains("Plan for prod");
        assertThat(cluster.ran).isEmpty();

        cluster.plans(Samples.reset());
        assertThat(run("start-reset", "-y")).isZero();
        assertThat(cluster.ran).isNotEmpty();
    }
}
