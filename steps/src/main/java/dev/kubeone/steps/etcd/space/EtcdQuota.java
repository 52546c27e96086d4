package dev.kubeone.steps.etcd.space;

import static dev.kubeone.steps.etcd.EtcdCheck.ETCD;

import dev.kubeone.model.etcd.EtcdAlarm;
import dev.kubeone.model.etcd.EtcdSpace;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Compares the size of each etcd member's database with its quota. As a guard, it only warns. */
public final class EtcdQuota implements Guard {

    /** Whether NOSPACE is the only alarm. Freeing space does not help an etcd that is also corrupt. */
    static boolean exceeded(ClusterView view) {
        var members = view.controlPlanes().stream().map(ETCD::of).toList();
        var alarms = members.stream().flatMap(member -> member.alarm().stream()).collect(Collectors.toSet());
        return alarms.equals(Set.of(EtcdAlarm.NOSPACE))
                && members.stream().allMatch(member -> member.corruptMembers().isEmpty());
    }

    /**
     * Reports the members whose database is nearly full, unless {@link FullEtcd} applies. The text contains no current
     * size, which would change the plan's hash before approval.
     */
    public static Optional<Problem> nearlyFull(ClusterView view) {
        var members = new ArrayList<String>();
        var liveData = false;
        for (var host : view.controlPlanes()) {
            var space = space(host);
            if (space.percent() >= EtcdSpace.NEARLY_FULL_PERCENT) {
                members.add(host.name() + " (" + EtcdSpace.text(space.quotaBytes()) + ")");
                liveData |= space.bytesInUse() * 100 / space.quotaBytes() >= EtcdSpace.NEARLY_FULL_PERCENT;
            }
        }
        if (members.isEmpty() || exceeded(view)) {
            return Optional.empty();
        }
        var defragment = "run: kubeone-client etcd defragment --all --compact";
        return Problem.of(
                "etcd has reached " + EtcdSpace.NEARLY_FULL_PERCENT + "% of its quota on " + String.join(", ", members)
                        + ", and becomes read-only at 100%",
                liveData
                        ? "raise controlPlaneComponents.etcd.quotaBackendBytes, or delete unused objects and "
                                + defragment
                        : defragment);
    }

    @Override
    public List<String> warnings(ClusterView view) {
        return nearlyFull(view).map(problem -> problem.why() + " → " + problem.next()).stream()
                .toList();
    }

    private static EtcdSpace space(HostView host) {
        return ETCD.of(host)
                .status()
                .map(status -> new EtcdSpace(
                        Long.parseLong(status.size()),
                        Long.parseLong(status.sizeInUse()),
                        Long.parseLong(status.quota()),
                        0))
                .orElse(EtcdSpace.UNKNOWN);
    }
}
