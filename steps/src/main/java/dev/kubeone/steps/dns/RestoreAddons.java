package dev.kubeone.steps.dns;

import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.kubeadm.KubeadmConfig;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Uses;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostScript;
import dev.kubeone.steps.step.Need;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Uses kubeadm to redeploy CoreDNS and its Service, kube-proxy, and the configuration that joins and upgrades read, if
 * they were deleted.
 */
@Does("restore objects managed by kubeadm")
@Uses("kubeadm/patches.sh")
public final class RestoreAddons implements HostScript<RestoreAddons.Inputs> {
    /** The name under which its differences are reported. The path of each difference is the object name. */
    public static final String NAME = "kubeadm-addons";

    /**
     * @param addons names of the objects, separated by spaces
     */
    public record Inputs(String kubeadmConfig, String addons) {}

    /** Runs on the first control plane. */
    @Override
    public boolean wanted(ClusterView view, HostView host) {
        return view.controlPlanesLeaderFirst().stream()
                .filter(each -> each.facts().reachable() && each.member())
                .findFirst()
                .filter(host::equals)
                .isPresent();
    }

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        var missing = view.facts().api().driftOf(NAME);
        return missing.isEmpty() || !wanted(view, host)
                ? Optional.empty()
                : Need.of(this, host, missing)
                        .inputs(new Inputs(
                                new KubeadmConfig(view).init(host),
                                missing.stream()
                                        .map(each -> each.path()
                                                .replaceFirst("\\..*", "")
                                                .replace(' ', '/'))
                                        .distinct()
                                        .collect(Collectors.joining(" "))))
                        .timeoutSeconds(180)
                        .skippable()
                        .planned();
    }
}
