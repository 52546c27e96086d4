package dev.kubeone.steps.etcd;

import dev.kubeone.model.health.Health;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.steps.etcd.report.MemberReport;
import dev.kubeone.steps.step.StepContext;
import java.util.List;
import java.util.Optional;

/** Checks the health of each etcd member from its own host. */
public final class EtcdHealth {
    private EtcdHealth() {}

    /**
     * Returns the first problem, or empty if the member on each host is healthy and lists the expected number of
     * started members.
     */
    public static Optional<String> problem(StepContext context, List<HostConfig> hosts, int wanted) {
        return hosts.stream()
                .map(host -> problem(context, host, wanted))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private static Optional<String> problem(StepContext context, HostConfig host, int wanted) {
        var result = context.session(host).run(MemberReport.COMMAND);
        var member = MemberReport.read(host.displayName(), () -> result);
        var subject = "etcd on " + host.displayName();
        var health = member.health();
        if (health.health() != Health.HEALTHY) {
            return Optional.of(
                    subject + (member.responds() ? " is not healthy: " : " does not respond: ") + health.reason());
        }
        if (!member.status().alarms().isEmpty()) {
            return Optional.of(subject + " is not healthy: ALARM "
                    + String.join(", ", member.status().alarmTypes()));
        }
        return member.startedVoters() == wanted
                ? Optional.empty()
                : Optional.of(subject + " lists " + member.startedVoters() + " of " + wanted + " members");
    }
}
