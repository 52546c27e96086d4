package dev.kubeone.activities.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.testing.NeedsLab;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Limits the sequential API requests of a plan, because each costs a round trip to a distant cluster. */
@NeedsLab
class RoundTripsIT {

    @Test
    void anEmptyPlanOverlapsItsRequests(@TempDir Path folder) throws Exception {
        var wanted = AddonCluster.Wanted.NOTHING.addon(
                "app",
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: app, namespace: default}}",
                "{apiVersion: v1, kind: ServiceAccount, metadata: {name: app, namespace: default}}",
                "{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: app}}");
        var trips = new RoundTrips();
        try (var server = new LoopbackApiServer("v" + LoopbackApiServer.RELEASE, folder);
                var direct = server.client();
                var counted = new KubernetesClientBuilder()
                        .withConfig(direct.getConfiguration())
                        .withHttpClientBuilderConsumer(http -> http.addOrReplaceInterceptor("trips", trips))
                        .build()) {
            new AddonCluster(direct, () -> {}).apply(wanted);
            Runnable request = () -> counted.namespaces().list();
            assertThat(trips.of(() -> List.of(request, request, request).forEach(Runnable::run)))
                    .as("sequential requests")
                    .containsExactly(1, 1, 1);

            var plan = trips.of(() -> assertThat(
                            new AddonCluster(counted, () -> {}).plan(wanted).steps())
                    .isEmpty());

            System.out.println("requests in each round trip: " + plan);
            // It takes ten. A woken thread that waits long for a processor can miss its round trip.
            assertThat(plan).hasSizeBetween(1, 12);
        }
    }
}
