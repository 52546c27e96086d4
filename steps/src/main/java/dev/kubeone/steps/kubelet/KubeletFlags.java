package dev.kubeone.steps.kubelet;

import static dev.kubeone.steps.kubelet.KubeletCheck.KUBELET;

import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks the user-managed kubelet flags file, which is kept across upgrades. The kubelet does not start with an unknown
 * flag, and a different address or name changes the node's identity.
 */
public final class KubeletFlags extends HostGuard {
    /** Long-standing flags, with the Kubernetes minor version that removed each. */
    private static final Map<String, Integer> GONE = Map.of(
            "--docker-endpoint", 24,
            "--network-plugin", 24,
            "--network-plugin-mtu", 24,
            "--cni-conf-dir", 24,
            "--cni-bin-dir", 24,
            "--cni-cache-dir", 24,
            "--image-pull-progress-deadline", 24,
            "--container-runtime", 27);

    @Override
    protected Optional<Problem> check(ClusterView view, HostView host) {
        var minor = Integer.parseInt(view.version().split("\\.")[1]);
        return KUBELET.of(host).flags().stream()
                .flatMap(flag -> why(host, flag.text().split("=", 2), minor).stream()
                        .map(why -> new Problem(
                                flag.file() + " sets the kubelet flag " + flag.text() + ", " + why,
                                "remove the flag from that file")))
                .findFirst();
    }

    /** The file's flags are passed last and take precedence. */
    private static Optional<String> why(HostView host, String[] flag, int minor) {
        var value = flag.length == 2 ? flag[1] : "";
        if (GONE.getOrDefault(flag[0], Integer.MAX_VALUE) <= minor) {
            return Optional.of("which kubelet 1." + minor + " does not support, so it would not start");
        }
        if (host.member()) {
            return Optional.empty();
        }
        if (flag[0].equals("--node-ip")
                && !List.of(value.split(",")).contains(host.config().privateAddress())) {
            return Optional.of("but the host's address is " + host.config().privateAddress()
                    + ", so the node and its pods would be unreachable");
        }
        return flag[0].equals("--hostname-override") && !value.equalsIgnoreCase(host.nodeName())
                ? Optional.of("but the node name is " + host.nodeName() + ", so the node would not be found")
                : Optional.empty();
    }
}
