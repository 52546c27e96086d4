package dev.kubeone.steps.restore;

import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.List;
import java.util.stream.Stream;

/** Blocks a restore in place unless every control plane can be stopped, and every member's identity is known. */
public final class ControlPlanesKnown implements Guard {

    @Override
    public List<Blocker> blockers(ClusterView view) {
        if (RestorePoint.inPlace(view).isEmpty()) {
            return List.of();
        }
        var unreachable = view.controlPlanes().stream()
                .filter(host -> !host.facts().reachable())
                .map(host -> blocker(
                        host.name(),
                        host.facts().whyUnobserved() + "; it could continue to serve the old data",
                        "start it; if it is permanently lost, power it off and remove it from the manifest"));
        var restored = RestorePoint.inPlace(view).stream()
                .filter(host -> host.facts().cluster().staticPods().contains("etcd"))
                .map(HostView::name)
                .toList();
        var unknown = RestorePoint.of(view).stream()
                .flatMap(point -> point.members().stream())
                .filter(member -> restored.contains(member.host())
                        && (member.name().isEmpty() || member.peerUrl().isEmpty()))
                .map(member -> blocker(
                        member.host(),
                        Problem.unknown(
                                "the etcd member's name and peer URL",
                                member.problem().isEmpty()
                                        ? "they are not in /etc/kubernetes/manifests/etcd.yaml"
                                        : member.problem())));
        return Stream.concat(unreachable, unknown).toList();
    }
}
