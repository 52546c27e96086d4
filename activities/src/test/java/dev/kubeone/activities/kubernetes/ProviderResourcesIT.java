package dev.kubeone.activities.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.activities.kubernetes.api.ApiConnection;
import dev.kubeone.hosts.Secret;
import dev.kubeone.model.facts.ProviderResource;
import dev.kubeone.model.facts.ProviderResource.Kind;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.messages.NamedFiles;
import dev.kubeone.model.messages.StepInputBuilder;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.steps.kubernetes.ClusterApi;
import dev.kubeone.steps.kubernetes.ClusterApis;
import dev.kubeone.steps.kubernetes.ProviderResources;
import dev.kubeone.steps.operation.reset.AllowProviderResources;
import dev.kubeone.steps.operation.reset.RemoveProviderResources;
import dev.kubeone.steps.step.StepContext;
import dev.kubeone.steps.step.StepServices;
import dev.kubeone.testing.NeedsLab;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the removal of volumes and load balancers against a real API server. The test acts as the controllers. */
@NeedsLab
class ProviderResourcesIT {
    @TempDir
    private static Path folder;

    private static LoopbackApiServer server;
    private static KubernetesClient client;
    private static ProviderResources resources;

    @BeforeAll
    static void start() throws Exception {
        server = new LoopbackApiServer("v" + LoopbackApiServer.RELEASE, folder);
        client = server.client();
        resources = api().providerResources();
    }

    @AfterAll
    static void stop() {
        client.close();
        server.close();
    }

    @AfterEach
    void allow() {
        resources.unblock();
        Awaitility.await().until(() -> Arrays.stream(Kind.values()).noneMatch(resources::blocked));
    }

    @Test
    void deletesProvisionedVolumesWithTheirPodsAndKeepsAllOthers() {
        volume("data", "Delete", "{pv.kubernetes.io/provisioned-by: csi.example.com}");
        volume("retained", "Retain", "{pv.kubernetes.io/provisioned-by: csi.example.com}");
        volume("static", "Delete", "{}");
        claim("pending", "");
        pod("data");
        pod("retained");
        assertThat(resources.list(Kind.VOLUME))
                .extracting(ProviderResource::text)
                .containsExactly(
                        "PersistentVolumeClaim default/data (volume pv-data)", "PersistentVolumeClaim default/pending");

        assertThatThrownBy(() -> remove(Kind.VOLUME, 0, "default/data", "default/pending"))
                .hasMessageContaining("(volume pv-data) is used by pod uses-data on node w-1");
        assertThat(client.pods().inNamespace("default").list().getItems())
                .filteredOn(HasMetadata::isMarkedForDeletion)
                .extracting(pod -> pod.getMetadata().getName())
                .containsExactly("uses-data");
        client.persistentVolumeClaims().inNamespace("default").list().getItems().stream()
                .filter(HasMetadata::isMarkedForDeletion)
                .forEach(ProviderResourcesIT::release);
        assertThatThrownBy(() -> claim("data", "")).hasMessageContaining("the cluster is being reset");
        assertThatThrownBy(() -> remove(Kind.VOLUME, 0, "default/data", "default/pending"))
                .hasMessageContaining("has not been deleted by csi.example.com");
        client.persistentVolumes().withName("pv-data").delete();
        release(client.persistentVolumes().withName("pv-data").get());

        assertThat(remove(Kind.VOLUME, 0, "default/data", "default/pending").changed())
                .isFalse();
        assertThat(client.persistentVolumeClaims().inNamespace("default").list().getItems())
                .extracting(claim -> claim.getMetadata().getName())
                .containsExactly("retained", "static");
    }

    @Test
    void deletesOnlyPlannedLoadBalancersAndWaitsForTheProvider() {
        var web = service("web", "LoadBalancer", "[service.kubernetes.io/load-balancer-cleanup]");
        service("late", "LoadBalancer", "[]");

        assertThatThrownBy(() -> remove(Kind.LOAD_BALANCER, 0, "default/web"))
                .hasMessageContaining(
                        "Service default/web has the finalizer service.kubernetes.io/load-balancer-cleanup");
        release(web);
        assertThatThrownBy(() -> remove(Kind.LOAD_BALANCER, 0, "default/web"))
                .hasMessageContaining("the plan does not list it: Service default/late");
        assertThat(remove(Kind.LOAD_BALANCER, 30, "default/late").message()).isEqualTo("1 deleted");

        assertThatThrownBy(() -> service("web", "LoadBalancer", "[]"))
                .hasMessageContaining("the cluster is being reset");
        service("inside", "ClusterIP", "[]");
        assertThat(resources.list(Kind.LOAD_BALANCER)).isEmpty();
        assertThat(new AllowProviderResources()
                        .run(context(), new AllowProviderResources.Inputs())
                        .changed())
                .isTrue();
        Awaitility.await().until(() -> !resources.blocked(Kind.LOAD_BALANCER));
    }

    @Test
    void aBlockExpiresWithoutAWorker() {
        resources.block(Kind.VOLUME, Duration.ofSeconds(5));

        Awaitility.await().until(() -> resources.blocked(Kind.VOLUME));
        Awaitility.await().until(() -> !resources.blocked(Kind.VOLUME));
    }

    private static StepResult remove(Kind kind, int seconds, String... names) {
        return new RemoveProviderResources()
                .run(context(), new RemoveProviderResources.Inputs(kind, List.of(names), seconds));
    }

    private static ClusterApi api() {
        return new Fabric8ClusterApi(new ApiConnection(client, null));
    }

    private static StepContext context() {
        var apis = new ClusterApis() {
            @Override
            public ClusterApi connect(List<HostConfig> controlPlanes) {
                return api();
            }

            @Override
            public Secret kubeconfig(List<HostConfig> controlPlanes) {
                throw new AssertionError("the steps need no kubeconfig");
            }
        };
        var input = StepInputBuilder.builder()
                .workers(List.of())
                .files(NamedFiles.NONE)
                .leftOut(List.of())
                .controlPlanes(List.of())
                .build();
        return new StepContext(input, new StepServices(null, apis, null, null, null, null), line -> {});
    }

    private static void release(HasMetadata object) {
        client.resource(object).patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\":{\"finalizers\":null}}");
    }

    private static void volume(String name, String policy, String annotations) {
        create("""
                apiVersion: v1
                kind: PersistentVolume
                metadata: {name: pv-%s, annotations: %s}
                spec:
                  accessModes: [ReadWriteOnce]
                  capacity: {storage: 1Gi}
                  csi: {driver: csi.example.com, volumeHandle: handle}
                  claimRef: {namespace: default, name: %s}
                  persistentVolumeReclaimPolicy: %s
                """.formatted(name, annotations, name, policy));
        claim(name, "pv-" + name);
    }

    private static void claim(String name, String volume) {
        create("""
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: %s, namespace: default}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, volumeName: "%s"}
                """.formatted(name, volume));
    }

    private static void pod(String claim) {
        create("""
                apiVersion: v1
                kind: Pod
                metadata: {name: uses-%s, namespace: default}
                spec:
                  nodeName: w-1
                  containers: [{name: main, image: example.com/main}]
                  volumes: [{name: data, persistentVolumeClaim: {claimName: %s}}]
                """.formatted(claim, claim));
    }

    private static HasMetadata service(String name, String type, String finalizers) {
        return create("""
                apiVersion: v1
                kind: Service
                metadata: {name: %s, namespace: default, finalizers: %s}
                spec: {type: %s, ports: [{port: 80}]}
                """.formatted(name, finalizers, type));
    }

    private static HasMetadata create(String yaml) {
        return client.resource(yaml).create();
    }
}
