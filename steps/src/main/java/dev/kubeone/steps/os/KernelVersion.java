package dev.kubeone.steps.os;

import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.Optional;
import java.util.regex.Pattern;

/** kubeadm 1.33 refuses to set up a node on a kernel before 4.19, such as that of RHEL 8. Later releases only warn. */
final class KernelVersion extends HostGuard {
    private static final Pattern OLD = Pattern.compile("(3\\.\\d+|4\\.(\\d|1[0-8]))\\..*");

    @Override
    protected Optional<Problem> check(ClusterView view, HostView host) {
        var kernel = host.facts().machine().kernel();
        return !host.member()
                        && view.version().startsWith("1.33.")
                        && OLD.matcher(kernel).matches()
                ? Problem.of(
                        "kubeadm 1.33 requires kernel 4.19 or newer, but the host runs " + kernel,
                        "use Kubernetes 1.34 or newer, or a newer operating system")
                : Optional.empty();
    }
}
