package dev.kubeone.steps.nodes;

import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import java.util.List;
import java.util.Optional;

/**
 * Warns about hosts whose address has changed. The kubelet keeps the address that it joined with (--node-ip), so the
 * node still reports Ready although its pods and logs are unreachable.
 */
public final class MovedNodes implements Guard {
    public static final String FIX =
            "restore the address in the manifest, or remove the old address from the host and run kubeone-client apply to rejoin it";

    @Override
    public List<String> warnings(ClusterView view) {
        return view.servingHosts().stream()
                .flatMap(host -> moved(host).stream())
                .toList();
    }

    private static Optional<String> moved(HostView host) {
        return host.previousAddresses()
                .map(known -> host.name() + ": its node has the address " + known + ", but the manifest specifies "
                        + host.config().privateAddress() + ", so its pods and logs are unreachable; " + FIX);
    }
}
