package dev.kubeone.activities.kubernetes;

import dev.kubeone.activities.kubernetes.api.ApiConnection;
import dev.kubeone.activities.kubernetes.api.NamedServerClients;
import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.HostAddress;
import dev.kubeone.hosts.HostException;
import dev.kubeone.hosts.Hosts;
import dev.kubeone.hosts.Secret;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.steps.hosts.HostAddresses;
import dev.kubeone.steps.hosts.HostFailures;
import dev.kubeone.steps.kubernetes.ClusterApi;
import dev.kubeone.steps.kubernetes.ClusterApis;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.transfer.http.Http;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.jspecify.annotations.Nullable;

/**
 * Connects to API servers over SSH. The admin credentials are read from a control plane when needed, and that host's
 * API server is reached through a tunnel, which avoids firewalls and the load balancer.
 */
public final class TunnelledApis implements ClusterApis {
    private static final Duration READ = Duration.ofSeconds(20);
    private static final int API_SERVER_PORT = 6443;

    private final Hosts hosts;
    private final ConcurrentMap<HostAddress, ApiConnection> connections = new ConcurrentHashMap<>();

    public TunnelledApis(Hosts hosts) {
        this.hosts = hosts;
    }

    @Override
    public ClusterApi connect(List<HostConfig> controlPlanes) {
        connections.values().forEach(ApiConnection::expire);
        Failure last = null;
        var reachable = new ArrayList<>(controlPlanes);
        // If no API server is ready, connect to the first one so that its error is reported.
        for (var onlyReady : controlPlanes.size() > 1 ? List.of(true, false) : List.of(false)) {
            for (var host : List.copyOf(reachable)) {
                try {
                    var connection = connections.compute(
                            HostAddresses.of(host), (address, shared) -> acquired(shared, host, onlyReady));
                    if (connection != null) {
                        return new Fabric8ClusterApi(connection);
                    }
                } catch (HostException e) {
                    reachable.remove(host);
                    last = HostFailures.of("reach the Kubernetes API", e);
                }
            }
        }
        throw last != null ? new OperatorException(last) : none("reach the Kubernetes API");
    }

    /**
     * Returns the shared connection if it is usable, otherwise a new one. Returns null if the host provides no
     * credentials.
     */
    private @Nullable ApiConnection acquired(@Nullable ApiConnection shared, HostConfig host, boolean onlyReady) {
        if (shared != null && shared.acquire()) {
            return shared;
        }
        var kubeconfig = read(host, onlyReady);
        if (kubeconfig.reveal().isBlank()) {
            return null;
        }
        var opened = open(host, kubeconfig);
        opened.acquire();
        return opened;
    }

    @Override
    public Secret kubeconfig(List<HostConfig> controlPlanes) {
        Failure last = null;
        for (var host : controlPlanes) {
            try {
                var kubeconfig = read(host, false);
                if (!kubeconfig.reveal().isBlank()) {
                    return kubeconfig;
                }
            } catch (HostException e) {
                last = HostFailures.of("read the admin kubeconfig", e);
            }
        }
        throw last != null ? new OperatorException(last) : none("read the admin kubeconfig");
    }

    private Secret read(HostConfig host, boolean onlyReady) {
        var result = hosts.session(HostAddresses.of(host))
                .run(new Command(
                        "read-kubeconfig",
                        Script.file("pki/read-kubeconfig.sh").text(),
                        Map.of("ONLY_READY", Boolean.toString(onlyReady)),
                        READ));
        return new Secret(result.succeeded() ? result.stdout() : "");
    }

    private ApiConnection open(HostConfig host, Secret kubeconfig) {
        var tunnel = hosts.session(HostAddresses.of(host)).openTunnel("127.0.0.1", API_SERVER_PORT);
        return new ApiConnection(client(kubeconfig, tunnel.localPort()), tunnel);
    }

    /** Returns a client for the API server behind a loopback port. */
    static KubernetesClient client(Secret kubeconfig, int port) {
        Http.allowProxyPasswords();
        return new KubernetesClientBuilder()
                .withConfig(config(kubeconfig, port))
                .withHttpClientFactory(new NamedServerClients())
                .build();
    }

    private static Config config(Secret kubeconfig, int port) {
        var config = Config.fromKubeconfig(kubeconfig.reveal());
        return new ConfigBuilder(config)
                .withMasterUrl("https://127.0.0.1:" + port + "/")
                .withNoProxy("127.0.0.1")
                .withConnectionTimeout(5_000)
                .withRequestTimeout(20_000)
                // Steps handle waiting and retries themselves, and report them.
                .withRequestRetryBackoffLimit(0)
                .build();
    }

    private static OperatorException none(String what) {
        return FailureKind.KUBERNETES_API.error(
                what,
                "",
                "no control plane has admin credentials",
                "check that the first control plane was initialized");
    }
}
