package dev.kubeone.steps.endpoint;

import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Blocks a change of the API endpoint. The kubeconfigs of kubelets, kube-proxy and users all contain it and are not
 * rewritten, so a certificate without the old name would lock them out.
 */
public final class SameEndpoint extends HostGuard {
    @Override
    protected Optional<Problem> check(ClusterView view, HostView host) {
        var is = host.facts().cluster().server().replaceFirst("/$", "");
        var wanted = "https://" + view.manifest().controlPlaneEndpoint();
        return !host.member() || is.isEmpty() || is.equalsIgnoreCase(wanted) || isOwn(is, host)
                ? Optional.empty()
                : Problem.of(
                        "the cluster's API endpoint is " + is + ", but the manifest specifies " + wanted
                                + "; the endpoint of a running cluster cannot be changed",
                        "revert apiEndpoint; add other names to apiEndpoint.alternativeNames");
    }

    /**
     * Users sometimes point a control plane's admin.conf at the local API server. That address is not the cluster's
     * endpoint.
     */
    private static boolean isOwn(String server, HostView host) {
        var withoutBrackets = server.replaceAll("[\\[\\]]", "");
        return host.controlPlane()
                && Stream.of(
                                "localhost",
                                "127.0.0.1",
                                "::1",
                                host.config().publicAddress(),
                                host.config().privateAddress())
                        .anyMatch(own -> withoutBrackets.startsWith("https://" + own + ":"));
    }
}
