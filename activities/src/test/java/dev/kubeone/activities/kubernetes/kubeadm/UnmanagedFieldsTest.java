package dev.kubeone.activities.kubernetes.kubeadm;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** kubeadm replaces the whole CoreDNS Deployment during an upgrade, so user-set fields must be read beforehand. */
class UnmanagedFieldsTest {
    private static final String COREDNS = """
            apiVersion: apps/v1
            kind: Deployment
            metadata:
              name: coredns
              namespace: kube-system
              annotations: {kubeone.io/leave: spec.replicas, kubectl.kubernetes.io/last-applied-configuration: "{}"}
              managedFields:
                - manager: kubeone
                  fieldsV1: {"f:spec": {"f:template": {"f:spec": {"f:topologySpreadConstraints": {}}}}}
                - manager: kubectl
                  subresource: scale
                  fieldsV1: {"f:spec": {"f:replicas": {}}}
                - manager: kubeadm
                  fieldsV1:
                    f:spec:
                      f:selector: {}
                      f:template:
                        f:spec:
                          f:containers:
                            'k:{"name":"coredns"}':
                              .: {}
                              f:name: {}
                              f:args: {}
                              f:resources: {f:limits: {}, f:requests: {f:cpu: {}}}
                - manager: kubectl-annotate
                  fieldsV1: {f:metadata: {f:annotations: {.: {}, f:kubeone.io/leave: {}}}}
                - manager: kubectl-client-side-apply
                  fieldsV1:
                    f:metadata: {f:annotations: {f:kubectl.kubernetes.io/last-applied-configuration: {}}}
                    f:spec:
                      f:template:
                        f:spec:
                          f:tolerations: {}
                          f:containers:
                            'k:{"name":"coredns"}':
                              f:args: {}
                              f:image: {}
                              f:resources: {f:limits: {f:memory: {}}}
                            'k:{"name":"side"}': {.: {}, f:name: {}, f:image: {}, f:command: {}}
            spec:
              replicas: 3
              selector: {matchLabels: {a: b}}
              template:
                spec:
                  tolerations: [{operator: Exists}]
                  topologySpreadConstraints: [{maxSkew: 1}]
                  containers:
                    - {name: coredns, image: "coredns:v1", args: [-conf], resources: {limits: {memory: 512Mi}, requests: {cpu: 100m}}}
                    - {name: side, image: "side:1", command: [log]}
            """;

    private static Optional<JsonNode> changed(String yaml) {
        return UnmanagedFields.of(
                Serialization.unmarshal(yaml, Deployment.class), Serialization.unmarshal(yaml, JsonNode.class));
    }

    @Test
    void keepsUserFieldsButNotKubeadmFields() throws Exception {
        assertThat(changed(COREDNS)).contains(new JsonMapper().readTree("""
                {"metadata": {"annotations": {"kubeone.io/leave": "spec.replicas"}, "name": "coredns", "namespace": "kube-system"},
                 "spec": {"template": {"spec": {
                   "tolerations": [{"operator": "Exists"}],
                   "containers": [
                     {"resources": {"limits": {"memory": "512Mi"}}, "name": "coredns"},
                     {"name": "side", "image": "side:1", "command": ["log"]}]}}},
                 "apiVersion": "apps/v1", "kind": "Deployment"}
                """));
    }

    @Test
    void anUnchangedObjectHasNothingToKeep() {
        assertThat(changed(COREDNS.replaceAll("manager: kubectl.*", "manager: kubeadm")))
                .isEmpty();
    }

    @Test
    void aListThatTwoManagersOwnIsKeptOnce() {
        var text = """
                apiVersion: apps/v1
                kind: Deployment
                metadata:
                  name: coredns
                  namespace: kube-system
                  managedFields:
                    - {manager: kubectl, fieldsV1: {"f:spec": {"f:template": {"f:spec": {"f:tolerations": {}}}}}}
                    - {manager: other, fieldsV1: {"f:spec": {"f:template": {"f:spec": {"f:tolerations": {}}}}}}
                spec: {template: {spec: {tolerations: [{key: a}, {key: b}]}}}
                """;

        assertThat(changed(text).orElseThrow().at("/spec/template/spec/tolerations"))
                .hasToString("[{\"key\":\"a\"},{\"key\":\"b\"}]");
    }
}
