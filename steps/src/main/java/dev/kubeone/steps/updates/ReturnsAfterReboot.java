package dev.kubeone.steps.updates;

import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.kubelet.KubeletCheck;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Checks that each host that the run may reboot would start as a node again. */
public record ReturnsAfterReboot(Predicate<HostView> rebooted) implements Guard {
    @Override
    public List<Blocker> blockers(ClusterView view) {
        return view.servingHosts().stream()
                .filter(host -> host.observed() && host.member() && rebooted.test(host))
                .flatMap(host -> problems(view, host).map(problem -> blocker(host.name(), problem)))
                .toList();
    }

    private static Stream<Problem> problems(ClusterView view, HostView host) {
        var facts = UpdatesCheck.UPDATES.of(host);
        var units = Stream.of("containerd", "kubelet")
                .filter(unit -> !host.facts().software().enabledUnits().contains(unit))
                .map(unit -> new Problem(
                        unit + " would not start after a reboot, because its unit is disabled or masked",
                        KubeletCheck.enable(unit)));
        var swap = facts.swapAtBoot().stream()
                .map(device -> new Problem(
                        "/etc/fstab enables swap on " + device + " at boot, and the kubelet does not start with swap",
                        "comment out that line on the host"));
        var endpoint = facts.hostsTemplate().stream()
                .map(template -> new Problem(
                        "only /etc/hosts resolves the API endpoint "
                                + view.manifest().apiEndpoint().host() + ", and cloud-init replaces that file at boot",
                        "add the same line to " + template + " on the host, or add a DNS record"));
        return Stream.of(units, swap, endpoint).flatMap(problems -> problems);
    }
}
