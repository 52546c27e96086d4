package dev.kubeone.activities.kubernetes.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.activities.kubernetes.LoopbackApiServer;
import dev.kubeone.activities.kubernetes.api.ApiCalls;
import dev.kubeone.activities.kubernetes.api.ApiConnection;
import dev.kubeone.testing.NeedsLab;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NeedsLab
class RemoveNodeIT {
    @TempDir
    private Path folder;

    @Test
    void removesOnlyTheDaemonSetPodsOfThatNodeWithIt() throws Exception {
        try (var server = new LoopbackApiServer("v" + LoopbackApiServer.RELEASE, folder);
                var client = server.client()) {
            client.resource("apiVersion: v1\nkind: Node\nmetadata: {name: leaving}")
                    .create();
            client.resource(pod("agent", "DaemonSet", "leaving")).create();
            client.resource(pod("database", "StatefulSet", "leaving")).create();
            client.resource(pod("other-agent", "DaemonSet", "staying")).create();
            var nodes = new Fabric8Nodes(new ApiCalls(new ApiConnection(client, null)));

            assertThat(nodes.remove("leaving")).isTrue();

            assertThat(nodes.names()).isEmpty();
            assertThat(client.pods().inAnyNamespace().list().getItems())
                    .extracting(pod -> pod.getMetadata().getName())
                    .containsExactly("database", "other-agent");
            assertThat(nodes.remove("leaving")).isFalse();
        }
    }

    private static String pod(String name, String owner, String node) {
        return """
                apiVersion: v1
                kind: Pod
                metadata:
                  name: %s
                  namespace: default
                  ownerReferences: [{apiVersion: apps/v1, kind: %s, name: own, uid: own-1}]
                spec: {nodeName: %s, containers: [{name: main, image: x}]}
                """.formatted(name, owner, node);
    }
}
