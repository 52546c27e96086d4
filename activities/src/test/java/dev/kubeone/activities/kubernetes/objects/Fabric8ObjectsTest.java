package dev.kubeone.activities.kubernetes.objects;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.catalog.objects.Manifests;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The objects that the client sends must match the manifest. */
class Fabric8ObjectsTest {

    private static List<HasMetadata> typed(String manifests) {
        try (var client = client()) {
            return Fabric8Objects.typed(client, Manifests.parse(manifests));
        }
    }

    /** The client never sends a request. */
    private static KubernetesClient client() {
        var config = new ConfigBuilder(Config.empty())
                .withMasterUrl("http://127.0.0.1:1")
                .build();
        return new KubernetesClientBuilder().withConfig(config).build();
    }

    @Test
    void dependenciesAreOrderedFirst() {
        var objects = typed("""
                {apiVersion: apps/v1, kind: Deployment, metadata: {name: d, namespace: shop}}
                ---
                {apiVersion: v1, kind: ConfigMap, metadata: {name: c, namespace: shop}, data: {a: "yes", b: "0644"}}
                ---
                {apiVersion: v1, kind: Namespace, metadata: {name: shop}}
                """);

        assertThat(objects).extracting(HasMetadata::getKind).containsExactly("Namespace", "ConfigMap", "Deployment");
        assertThat(((ConfigMap) objects.get(1)).getData())
                .containsEntry("a", "yes")
                .containsEntry("b", "0644");
        assertThat(objects.get(2)).isInstanceOf(Deployment.class);
    }

    @Test
    void kindsThatTheClientDoesNotKnowKeepAllTheirFields() {
        var objects = typed("""
                apiVersion: example.com/v1
                kind: Database
                metadata: {name: db}
                spec: {mode: 0600, since: 2024-01-31, on: [yes, 1.5, ~], text: |
                    one
                    ---
                    two
                  }
                """.replace("text: |\n    one\n    ---\n    two\n  }", "text: \"one\\n---\\ntwo\"}"));

        var generic = (GenericKubernetesResource) objects.get(0);
        assertThat(generic.getAdditionalProperties().get("spec"))
                .hasToString("{mode=384, since=2024-01-31, true=[true, 1.5, null], text=one\n---\ntwo}");
    }
}
