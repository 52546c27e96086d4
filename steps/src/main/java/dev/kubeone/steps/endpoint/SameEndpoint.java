package dev.kubeone.steps.endpoint;

import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Every kubeconfig of a cluster names its endpoint: kubelets', kube-proxy's, people's. Nothing rewrites them, and a
 * certificate without the old name would cut them off.
 */
public final class SameEndpoint extends HostGuard {
    @Override
    protected Optional<Problem> check(ClusterView view, HostView host) {
        var is = host.facts().cluster().server().replaceFirst("/$", "");
        var wanted = "https://" + view.manifest().controlPlaneEndpoint();
        return !host.member() || is.isEmpty() || is.equalsIgnoreCase(wanted) || isOwn(is, host)
                ? Optional.empty()
                : Problem.of(
                        "the cluster's API endpoint is " + is + ", the manifest wants " + wanted
                                + ", and the endpoint of a running cluster cannot be changed",
                        "set apiEndpoint back; a further name goes to apiEndpoint.alternativeNames");
    }

    /** People let a control plane's admin.conf ask its own API server; that says nothing of the cluster's endpoint. */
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
