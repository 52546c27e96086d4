package dev.kubeone.steps.operation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.plan.PlannedStepBuilder;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.plan.StepKind;
import dev.kubeone.model.plan.Subject;
import dev.kubeone.steps.planner.Steps;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlanActionTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "INSTALL|a/KubeadmInit b/JoinWorker|install Kubernetes 1.34.3",
                "INSTALL|a/JoinWorker b/ResetHost|add 1 host, remove 1 host",
                "INSTALL|a/ResetNode a/JoinControlPlane b/JoinWorker c/JoinWorker|repair 1 host, add 2 hosts",
                "UPGRADE|a/RecordOwnership a/UpgradeKubelet|adopt the cluster, upgrade to Kubernetes 1.34.3",
                "RECONCILE|a/RecordEndpoint|change the API endpoint",
                "RECONCILE|a/ConfigureKubelet|reconcile with the manifest"
            })
    void namesWhatTheStepsDo(RunKind kind, String ids, String action) {
        var steps = Stream.of(ids.split(" "))
                .map(id -> id.split("/"))
                .map(id -> PlannedStepBuilder.builder()
                        .after(List.of())
                        .kind(StepKind.usualFor(Steps.named(id[1]).name()))
                        .subject(Subject.ofHost(id[0]))
                        .differences(List.of())
                        .reason("")
                        .host(id[0])
                        .name(Steps.named(id[1]).name())
                        .inputs(Map.of())
                        .build())
                .toList();

        assertThat(PlanAction.of(kind, "1.34.3", steps)).isEqualTo(action);
    }
}
