package dev.kubeone.lab.compare;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.catalog.components.Component;
import dev.kubeone.catalog.components.ComponentCatalog;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Components can become ready, and can be updated, on a cluster of one control plane node and no workers. */
class SchedulingTest {
    private static final String ONE_NODE =
            "{controlPlane: {hosts: [{publicAddress: 192.0.2.11}]}, staticWorkers: null}";
    private static final String TAINT = "node-role.kubernetes.io/control-plane";

    static Stream<String> components() {
        return ComponentCatalog.bundled().components().stream()
                .filter(component -> component.upstream().exists())
                .map(Component::name);
    }

    @ParameterizedTest
    @MethodSource("components")
    void podsFitASingleControlPlaneNode(String component) {
        var rendered = Rendered.of(component, ONE_NODE);

        assertThat(rendered.workloads()).isNotEmpty().allSatisfy(workload -> {
            assertThat(workload.pod().path("tolerations"))
                    .as("tolerations of " + workload.place())
                    .anyMatch(SchedulingTest::toleratesControlPlane);
            if (workload.kind().equals("Deployment")
                    && workload.pod().path("hostNetwork").asBoolean()) {
                assertOnePodAtATime(
                        workload.place(), rendered.object(workload.place()).path("spec"));
            }
        });
    }

    @ParameterizedTest
    @CsvSource({"NoSchedule, 1", "NoExecute, 1", "PreferNoSchedule, 2"})
    void coreDnsDoesNotWaitForANodeWhoseTaintItDoesNotTolerate(String effect, int nodes) {
        var rendered = Rendered.of(
                "coredns",
                "{controlPlane: {hosts: [{publicAddress: 192.0.2.11}]}, staticWorkers: {hosts: [{publicAddress: 192.0.2.12,"
                        + " taints: [{key: dedicated, effect: " + effect + "}]}]}}");

        assertThat(rendered.object("Deployment/coredns")
                        .at("/spec/template/spec/topologySpreadConstraints/0/minDomains")
                        .asInt())
                .isEqualTo(nodes);
    }

    /** With fewer nodes than minDomains, a node takes at most maxSkew pods. The budget lets one pod wait. */
    @ParameterizedTest
    @CsvSource({"2, 2, 1", "2, 3, 2", "2, 4, 3", "3, 2, 1", "3, 3, 1", "3, 4, 2", "3, 5, 2", "1, 1, 1", "1, 2, 1"})
    void coreDnsFitsOnTheOtherNodesDuringADrain(int nodes, int replicas, int maxSkew) {
        var hosts = IntStream.rangeClosed(1, nodes)
                .mapToObj(number -> "{publicAddress: 192.0.2.1" + number + "}")
                .toList();
        var rendered = Rendered.of(
                "coredns",
                "{controlPlane: {hosts: %s}, staticWorkers: null, features: {coreDNS: {replicas: %d}}}"
                        .formatted(hosts, replicas));

        assertThat(rendered.object("Deployment/coredns")
                        .at("/spec/template/spec/topologySpreadConstraints/0/maxSkew")
                        .asInt())
                .isEqualTo(maxSkew);
    }

    /** A second pod on the node would need the same host ports. */
    private static void assertOnePodAtATime(String deployment, JsonNode spec) {
        assertThat(spec.path("replicas").asInt(1))
                .as("replicas of " + deployment)
                .isOne();
        if (!spec.at("/strategy/type").asText().equals("Recreate")) {
            assertThat(spec.at("/strategy/rollingUpdate/maxUnavailable").asText())
                    .as("maxUnavailable of " + deployment)
                    .isIn("1", "100%");
        }
    }

    private static boolean toleratesControlPlane(JsonNode toleration) {
        return toleration.path("key").asText(TAINT).equals(TAINT)
                && toleration.path("effect").asText("NoSchedule").equals("NoSchedule");
    }
}
