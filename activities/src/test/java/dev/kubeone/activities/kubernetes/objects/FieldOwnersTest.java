package dev.kubeone.activities.kubernetes.objects;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The API server tracks field managers, which are reported to the operator who decides about a field. */
class FieldOwnersTest {
    private static final String DEPLOYMENT = """
            apiVersion: apps/v1
            kind: Deployment
            metadata:
              name: coredns
              namespace: kube-system
              annotations: {kubeone.io/leave: "spec.replicas, spec.template.spec.containers[0].image"}
              managedFields:
                - manager: kubeone
                  fieldsV1: {"f:spec": {"f:paused": {}}}
                - manager: autoscaler
                  fieldsV1: {"f:spec": {"f:replicas": {}}}
                - manager: kubelet
                  subresource: status
                  fieldsV1: {"f:spec": {"f:paused": {}}}
                - manager: kubectl-edit
                  fieldsV1:
                    f:spec: {"f:template": {"f:spec": {"f:containers": {'k:{"name":"dns"}': {"f:image": {}}}}}}
            spec:
              replicas: 5
              paused: false
              selector: {matchLabels: {a: b}}
              template: {spec: {containers: [{name: side, image: s}, {name: dns, image: d}]}}
            """;

    private static final Deployment OBJECT = Serialization.unmarshal(DEPLOYMENT, Deployment.class);

    private static List<String> other(Object... path) {
        var tree = Serialization.unmarshal(DEPLOYMENT, JsonNode.class);
        return new FieldOwners(OBJECT, tree).other(List.of(path)).stream().toList();
    }

    @Test
    void reportsOnlyOtherFieldManagers() {
        assertThat(other("spec", "replicas")).containsExactly("autoscaler");
        assertThat(other("spec", "paused")).isEmpty();
        assertThat(other("spec", "template", "spec", "containers", 1, "image")).containsExactly("kubectl-edit");
        assertThat(other("spec", "template", "spec", "containers", 0, "image")).isEmpty();
    }

    @Test
    void ignoredFieldsAreNotApplied() {
        try (var client =
                new KubernetesClientBuilder().withConfig(Config.empty()).build()) {
            var left = (Deployment) IgnoredFields.without(client, OBJECT, OBJECT);

            assertThat(left.getSpec().getReplicas()).isNull();
            assertThat(left.getSpec().getPaused()).isFalse();
            assertThat(left.getSpec().getTemplate().getSpec().getContainers())
                    .extracting(each -> each.getImage())
                    .containsExactly(null, "d");
            assertThat(IgnoredFields.without(client, OBJECT, null)).isSameAs(OBJECT);
        }
    }
}
