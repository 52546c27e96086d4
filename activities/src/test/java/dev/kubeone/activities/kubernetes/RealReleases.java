package dev.kubeone.activities.kubernetes;

import dev.kubeone.activities.kubernetes.api.ApiConnection;
import dev.kubeone.activities.kubernetes.api.KubeconfigTexts;
import dev.kubeone.hosts.Secret;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.steps.kubernetes.ClusterApi;
import dev.kubeone.steps.kubernetes.ClusterApis;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Backs the Helm releases of simulated clusters with a real API server, so that a worker runs the Helm library. */
public final class RealReleases {
    private RealReleases() {}

    /** Starts an API server. The caller must close it. */
    public static Server start(Path folder) throws IOException {
        var server = new LoopbackApiServer("v" + LoopbackApiServer.RELEASE, folder);
        return new Server(server, server.client());
    }

    /** The API server, with helpers to read and change its objects. */
    public static final class Server implements AutoCloseable {
        private final LoopbackApiServer server;
        private final KubernetesClient client;

        private Server(LoopbackApiServer server, KubernetesClient client) {
            this.server = server;
            this.client = client;
        }

        public String kubeconfig() {
            return KubeconfigTexts.of(client.getConfiguration());
        }

        /** The status of each revision in a namespace, oldest first. */
        public List<String> history(String namespace) {
            return client.secrets().inNamespace(namespace).withLabel("owner", "helm").list().getItems().stream()
                    .map(secret -> secret.getMetadata().getLabels().get("status"))
                    .toList();
        }

        public Optional<String> podUid(String namespace, String name) {
            return Optional.ofNullable(
                            client.pods().inNamespace(namespace).withName(name).get())
                    .map(pod -> pod.getMetadata().getUid());
        }

        /** Marks the pod as ready, as a kubelet does. */
        public void reportReady(String namespace, String pod) {
            client.pods()
                    .inNamespace(namespace)
                    .withName(pod)
                    .subresource("status")
                    .patch(
                            PatchContext.of(PatchType.JSON_MERGE),
                            "{\"status\": {\"conditions\": [{\"type\": \"Ready\", \"status\": \"True\"}]}}");
        }

        @Override
        public void close() {
            client.close();
            server.close();
        }
    }

    /** Wraps the simulated clusters so that their releases are stored in the API server of this kubeconfig. */
    public static ClusterApis in(ClusterApis simulated, String kubeconfig) {
        var config = Config.fromKubeconfig(kubeconfig);
        // Workers authenticate with a certificate, so a token that was read from a kubeconfig is not passed to Helm.
        config.setOauthToken(config.getAutoOAuthToken());
        var client = new KubernetesClientBuilder().withConfig(config).build();
        return new ClusterApis() {
            @Override
            public ClusterApi connect(List<HostConfig> controlPlanes) {
                return withReleases(
                        simulated.connect(controlPlanes), new Fabric8ClusterApi(new ApiConnection(client, null)));
            }

            @Override
            public Secret kubeconfig(List<HostConfig> controlPlanes) {
                return simulated.kubeconfig(controlPlanes);
            }
        };
    }

    private static ClusterApi withReleases(ClusterApi simulated, ClusterApi real) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            try {
                return switch (method.getName()) {
                    case "releases" -> real.releases();
                    case "facts" ->
                        simulated.facts().toBuilder()
                                .releases(real.facts().releases())
                                .build();
                    default -> method.invoke(simulated, arguments);
                };
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        };
        return (ClusterApi)
                Proxy.newProxyInstance(ClusterApi.class.getClassLoader(), new Class<?>[] {ClusterApi.class}, handler);
    }
}
