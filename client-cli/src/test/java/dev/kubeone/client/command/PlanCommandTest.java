package dev.kubeone.client.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.client.Samples;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Tests the plan command, which does not lock the cluster. */
final class PlanCommandTest extends CommandCase {
    @Test
    void aPlanIsOfOneKind() {
        assertThat(run("plan", "--reset", "--upgrade")).isEqualTo(2);
        cluster.plans(Samples.reset("cp-1"));
        assertThat(run("plan", "--reset")).isZero();
        assertThat(out()).contains("Plan for prod: reset Kubernetes 1.34.4", "This destroys prod.");
    }

    @Test
    void aPlanIsShownWithoutHoldingTheCluster() throws IOException {
        cluster.plans(Samples.plan());

        assertThat(run("plan", "-o", "json")).isZero();

        assertThat(json().get("hash").asText()).isEqualTo(Samples.plan().hash());
        assertThat(json().get("stages").get(0).get("title").asText()).isEqualTo("Prepare hosts");
        assertThat(run("status", "prod")).isEqualTo(2);
    }

    @Test
    void aPlanAsTextIsNothingButThePlan() {
        cluster.plans(Samples.plan());

        assertThat(run("plan")).isZero();
        assertThat(out()).startsWith("Plan for prod").doesNotContain("observing");
    }
}
