package dev.kubeone.steps.guards;

import dev.kubeone.model.facts.Foreign;
import dev.kubeone.steps.planning.ClusterView;
import dev.kubeone.steps.planning.HostView;
import java.util.Optional;

/** The API server of a control plane is asked through its SSH connection. */
public final class SshForwarding extends HostGuard {
    @Override
    public String name() {
        return "SshForwarding";
    }

    @Override
    Optional<Finding> look(ClusterView view, HostView host) {
        return host.facts().foreign(Foreign.Kind.FORWARDING).stream()
                .filter(address -> host.controlPlane())
                .findFirst()
                .map(
                        address -> new Finding(
                                "sshd refuses to forward connections to " + address.what()
                                        + ", and the API server is asked through one",
                                "permit that for this user: AllowTcpForwarding, DisableForwarding and PermitOpen in sshd_config (then reload sshd); restrict, no-port-forwarding and permitopen at the key in authorized_keys"));
    }
}
