package dev.kubeone.steps.endpoint;

import dev.kubeone.model.manifest.ApiEndpoint;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the API endpoints that a cluster still uses although its manifest has another one. */
public final class PreviousEndpoints {
    private static final String SCHEME = "https://";

    private PreviousEndpoints() {}

    /** Returns them as HOST:PORT. kubeadm's configuration is changed last, so an interrupted change is found again. */
    public static List<String> of(ClusterView view) {
        var ofHosts = view.servingHosts().stream().flatMap(host -> on(view, host).stream());
        return Stream.concat(ofHosts, recorded(view).filter(endpoint -> !isWanted(view, endpoint)).stream())
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the endpoint in a node's kubeconfig, if it is not that of the manifest. */
    public static Optional<String> on(ClusterView view, HostView host) {
        var server = host.facts().cluster().server().replaceFirst("/$", "");
        if (!host.member() || !server.startsWith(SCHEME)) {
            return Optional.empty();
        }
        return Optional.of(server.substring(SCHEME.length()).toLowerCase(Locale.ROOT))
                .filter(endpoint -> !isWanted(view, endpoint) && !isOnlyLocal(view, host, endpoint));
    }

    public static String host(String endpoint) {
        return endpoint.replaceFirst(":\\d+$", "").replaceAll("[\\[\\]]", "");
    }

    /** Users sometimes point a control plane's admin.conf at the local API server. That is not the cluster's endpoint. */
    private static boolean isOnlyLocal(ClusterView view, HostView host, String endpoint) {
        var own = List.of(host.config().publicAddress(), host.config().privateAddress())
                .contains(host(endpoint));
        var ofCluster = recorded(view)
                .map(endpoint::equals)
                .orElse(view.manifest().apiEndpoint().builtIn());
        return host.controlPlane()
                && (List.of("localhost", "127.0.0.1", "::1").contains(host(endpoint)) || (own && !ofCluster));
    }

    private static Optional<String> recorded(ClusterView view) {
        return Optional.of(view.facts().api().endpoint().toLowerCase(Locale.ROOT))
                .filter(endpoint -> !endpoint.isEmpty())
                .map(endpoint -> endpoint.matches("([^:]*|\\[.*]):\\d+")
                        ? endpoint
                        : endpoint + ":" + ApiEndpoint.API_SERVER_PORT);
    }

    private static boolean isWanted(ClusterView view, String endpoint) {
        var wanted = view.manifest().apiEndpoint();
        return host(endpoint).equalsIgnoreCase(wanted.host()) && endpoint.endsWith(":" + wanted.port());
    }
}
