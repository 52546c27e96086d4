package dev.kubeone.steps.etcd.space;

import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.CommandResult;
import dev.kubeone.hosts.HostException;
import dev.kubeone.hosts.HostSession;
import dev.kubeone.hosts.Job;
import dev.kubeone.model.etcd.MemberStatus;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.steps.hosts.HostFailures;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.Progress;
import dev.kubeone.steps.step.ScriptReport;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;

/** Runs defragmentations as jobs, so that a withdrawn API server returns even if the worker is lost. */
public final class DefragmentJobs {

    private static final String WHAT = "defragment etcd";
    private static final Script SCRIPT =
            Script.file("etcd/space/defragment.sh").with("etcd/etcd.sh", "controlplane/out-of-service.sh");
    private static final Command ACTIVITY = new Command(
            "etcd-activity", Script.file("etcd/space/activity.sh").text(), Map.of(), Duration.ofSeconds(20));

    /** More than the sum of the script's limits. */
    private static final Duration LIMIT = Duration.ofMinutes(17);

    /** Not the cluster's scope, whose fencing token must stay that of a parked run. No cluster can have this name. */
    private static final String SCOPE = "EtcdDefragment";

    private final List<HostConfig> controlPlanes;
    private final Function<HostConfig, HostSession> sessions;
    private final String endpoint;

    /** @param endpoint the address at which clients reach an API server's own port, or "" */
    public DefragmentJobs(List<HostConfig> controlPlanes, Function<HostConfig, HostSession> sessions, String endpoint) {
        this.controlPlanes = List.copyOf(controlPlanes);
        this.sessions = sessions;
        this.endpoint = endpoint;
    }

    /** Waits for a job that has outlived its worker or its workflow. */
    void awaitEarlier(Progress progress) {
        progress.await(
                "an earlier defragmentation to finish",
                LIMIT,
                () -> controlPlanes.stream()
                        .filter(host -> reports(host, "defragmenting"))
                        .findFirst()
                        .map(host -> "it is running on " + host.displayName()));
    }

    /** @param writable false under a NOSPACE alarm, when an API server may be unable to start again */
    void run(MemberStatus member, boolean writable, Progress progress) {
        var host = controlPlanes.stream()
                .filter(each -> each.displayName().equals(member.host()))
                .findFirst()
                .orElseThrow();
        var environment = Map.of("WITHDRAW", Boolean.toString(writable && anotherTakesOver(host)));
        // Each attempt has its own ID, because a retry must also reclaim what was deleted since the last one.
        var job = new Job(
                "defragment-" + UUID.randomUUID(),
                "DefragmentMember",
                SCRIPT.text(),
                environment,
                Job.NO_SECRETS,
                0,
                SCOPE,
                LIMIT);
        try {
            var result = sessions.apply(host).runJob(job, progress::line);
            if (!result.succeeded()) {
                var failure = ScriptReport.failure(
                        WHAT,
                        member.host(),
                        new CommandResult(result.exitCode(), "", String.join("\n", result.tail())));
                throw FailureKind.ETCD.error(WHAT, member.host(), failure.why(), failure.next());
            }
        } catch (HostException e) {
            throw new OperatorException(HostFailures.of(WHAT, e), e);
        }
    }

    /** If clients have no other API server, stopping this one would only lengthen their pause. */
    private boolean anotherTakesOver(HostConfig host) {
        return (endpoint.isEmpty()
                        || !List.of(host.publicAddress(), host.privateAddress()).contains(endpoint))
                && controlPlanes.stream().anyMatch(other -> !other.equals(host) && reports(other, "serving"))
                && reports(host, "serving");
    }

    private boolean reports(HostConfig host, String activity) {
        try {
            return sessions.apply(host).run(ACTIVITY).stdout().strip().equals(activity);
        } catch (HostException unreachable) {
            // The status reports this host's member as unknown, and MaintenanceRules does not count it as available.
            return false;
        }
    }
}
