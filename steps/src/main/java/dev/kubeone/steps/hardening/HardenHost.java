package dev.kubeone.steps.hardening;

import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Uses;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostScript;
import dev.kubeone.steps.step.Need;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Applies the file modes and ownership of the CIS benchmark. Nothing restarts. */
@Does("restrict file modes and ownership")
@Uses({"kubelet/record.sh", "kubelet/modes.sh"})
public final class HardenHost implements HostScript<HardenHost.Inputs> {
    private static final String ETCD_OWNER = "etcd:etcd";

    public record Inputs(boolean controlPlane) {}

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        var differences = differences(host);
        if (!view.manifest().features().cisHardening().enable() || differences.isEmpty()) {
            return Optional.empty();
        }
        return Need.of(this, host, differences)
                .inputs(new Inputs(host.controlPlane()))
                .timeoutSeconds(60)
                .skippable()
                .planned();
    }

    private static List<Difference> differences(HostView host) {
        if (!host.member()) {
            return List.of(Difference.because("features.cisHardening is enabled"));
        }
        var facts = HardeningCheck.HARDENING.of(host);
        return Stream.concat(
                        facts.modes().stream()
                                .map(mode -> Difference.of("mode of " + mode.path(), mode.current(), mode.wanted())),
                        facts.etcdOwner().stream()
                                .filter(owner -> !owner.equals(ETCD_OWNER))
                                .map(owner -> Difference.of("owner of /var/lib/etcd", owner, ETCD_OWNER)))
                .toList();
    }
}
