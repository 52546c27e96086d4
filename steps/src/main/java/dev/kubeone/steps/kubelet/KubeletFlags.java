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
 * The host's own file of flags outlives releases and scripts: a kubelet does not start with a flag that it does not know, and
 * another address or name makes another node.
 */
public final class KubeletFlags extends HostGuard {
    /** Minor releases of Kubernetes 1 in which flags went that were in use for years. */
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
                                flag.file() + " gives the kubelet " + flag.text() + ", " + why,
                                "take the flag out of that file")))
                .findFirst();
    }

    /** The file's flags come after ours, and win. */
    private static Optional<String> why(HostView host, String[] flag, int minor) {
        var value = flag.length == 2 ? flag[1] : "";
        if (GONE.getOrDefault(flag[0], Integer.MAX_VALUE) <= minor) {
            return Optional.of("which no kubelet of 1." + minor + " knows: it would not start");
        }
        if (host.member()) {
            return Optional.empty();
        }
        if (flag[0].equals("--node-ip")
                && !List.of(value.split(",")).contains(host.config().privateAddress())) {
            return Optional.of("and the host's address is " + host.config().privateAddress()
                    + ": nobody would reach the node and its pods");
        }
        return flag[0].equals("--hostname-override") && !value.equalsIgnoreCase(host.nodeName())
                ? Optional.of("and the node is called " + host.nodeName() + ": it would not be found")
                : Optional.empty();
    }
}
