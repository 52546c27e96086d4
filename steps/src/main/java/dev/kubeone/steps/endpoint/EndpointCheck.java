package dev.kubeone.steps.endpoint;

import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.steps.check.HostCheck;
import dev.kubeone.steps.check.Scope;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import dev.kubeone.steps.scripts.Uses;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The API endpoint as seen from a host, and the host's local API server. */
@Uses({"check/curl.sh", "kubelet/record.sh"})
public final class EndpointCheck extends HostCheck<EndpointCheck.Facts> {
    public static final EndpointCheck ENDPOINT = new EndpointCheck();

    /**
     * @param addresses what the endpoint's name resolves to; one "" if it does not resolve
     * @param refused on a host that is not a node: the connection failed
     * @param otherServer on such a host: the server that responds is not an API server
     * @param apiResponds on such a host: an API server responds
     * @param forwardingRefused the API server's address, if sshd does not forward connections to it
     */
    public record Facts(
            List<String> addresses,
            Optional<Probe> refused,
            Optional<Probe> otherServer,
            boolean apiResponds,
            Optional<String> forwardingRefused) {}

    public record Probe(String url, String detail) {}

    private EndpointCheck() {
        super("endpoint", "the API endpoint", Facts.class, 45);
        guard(Scope.CONFIGURE, new EndpointGuards.SameEndpoint(), HostGuard.of("SshForwarding", this::forwarding));
        guard(Scope.INSTALL, new EndpointGuards.EndpointAddress());
        guard(Scope.JOIN, new EndpointGuards.EndpointUnused(), new EndpointReached());
    }

    @Override
    public Map<String, String> environment(KubeOneCluster manifest, HostConfig host) {
        return Map.of(
                "ENDPOINT", manifest.apiEndpoint().host(), "SERVER", "https://" + manifest.controlPlaneEndpoint());
    }

    /** The worker reaches the API through the SSH connection to a control plane. */
    private Optional<Problem> forwarding(ClusterView view, HostView host) {
        return of(host).forwardingRefused()
                .filter(address -> host.controlPlane())
                .map(
                        address -> new Problem(
                                "sshd refuses to forward connections to " + address
                                        + ", which is required to reach the API server",
                                "allow TCP forwarding for this user; check AllowTcpForwarding, DisableForwarding and PermitOpen in sshd_config (then reload sshd), and the key's restrict, no-port-forwarding and permitopen options in authorized_keys"));
    }
}
