package dev.kubeone.activities.kubernetes.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.activities.kubernetes.LoopbackApiServer;
import dev.kubeone.activities.kubernetes.api.ParallelQueries;
import dev.kubeone.activities.kubernetes.pods.PodReading;
import dev.kubeone.steps.kubernetes.pods.NodePod;
import dev.kubeone.testing.NeedsLab;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads more objects than fit on a page from a real API server. */
@NeedsLab
class PagesIT {
    private static final int PODS = 1_001;

    @Test
    void everyPodIsReadOnceAndNoResponseHasAllOfThem(@TempDir Path folder) throws Exception {
        try (var server = new LoopbackApiServer("v" + LoopbackApiServer.RELEASE, folder);
                var client = server.client()) {
            ParallelQueries.map(
                    IntStream.range(0, PODS).boxed().toList(),
                    n -> client.pods().inNamespace("default").resource(pod(n)).create());
            client.resource("""
    ---
    {apiVersion: v1, kind: PersistentVolume, metadata: {name: local}, spec: {
      accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, local: {path: /data},
      claimRef: {namespace: default, name: data-999},
      nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [
        {key: kubernetes.io/hostname, operator: In, values: [w-1]}]}]}}}}
    """).create();
            client.persistentVolumes()
                    .withName("local")
                    .editStatus(volume -> volume.edit()
                            .editStatus()
                            .withPhase("Bound")
                            .endStatus()
                            .build());

            var pods = new PodReading(client).podsOn(Set.of("w-0", "w-1"));

            assertThat(pods).containsOnlyKeys("w-0", "w-1");
            assertThat(pods.get("w-0"))
                    .map(NodePod::name)
                    .hasSize(334)
                    .doesNotHaveDuplicates()
                    .contains("db-999");
            assertThat(client.raw("/metrics"))
                    .as("three pages")
                    .containsPattern(
                            "(?m)^apiserver_request_total.*resource=\"pods\",scope=\"cluster\".*verb=\"LIST\".* [34]$");
            assertThat(new NodeVolumes(client).byNode())
                    .isEqualTo(Map.of("w-1", List.of("default/data-999 of StatefulSet db")));
        }
    }

    private static Pod pod(int n) {
        return new PodBuilder()
                .withNewMetadata()
                .withName("db-" + n)
                .addNewOwnerReference()
                .withApiVersion("apps/v1")
                .withKind("StatefulSet")
                .withName("db")
                .withUid("1")
                .withController(true)
                .endOwnerReference()
                .endMetadata()
                .withNewSpec()
                .withNodeName("w-" + n % 3)
                .addNewContainer()
                .withName("db")
                .withImage("db")
                .endContainer()
                .addNewVolume()
                .withName("data")
                .withNewPersistentVolumeClaim("data-" + n, false)
                .endVolume()
                .endSpec()
                .build();
    }
}
