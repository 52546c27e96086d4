package dev.kubeone.steps.etcd.space;

import dev.kubeone.model.etcd.Defragmented;
import dev.kubeone.model.etcd.Disarmed;
import dev.kubeone.model.etcd.EtcdAlarm;
import dev.kubeone.model.etcd.EtcdStatus;
import dev.kubeone.model.etcd.MemberStatus;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.steps.etcd.space.EtcdGateway.Request;
import dev.kubeone.steps.step.Progress;
import dev.kubeone.steps.step.StepContext;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/**
 * Compacts, defragments and disarms etcd without the Kubernetes API. Every method checks the members' current state
 * first, can be repeated, and reports failures as an {@link OperatorException}.
 */
public record EtcdMaintainer(EtcdGateway gateway, DefragmentJobs jobs, Progress progress) {
    private static final Duration SHORT = Duration.ofSeconds(15);
    private static final Duration LONG = Duration.ofMinutes(10);
    private static final Duration RECOVERY = Duration.ofMinutes(2);

    /** Outside the API server's prefix, {@code /registry}. */
    private static final String PROBE_KEY =
            Base64.getEncoder().encodeToString("/kubeone/write-check".getBytes(StandardCharsets.UTF_8));

    static EtcdMaintainer of(StepContext context) {
        var input = context.input();
        return new EtcdMaintainer(
                new EtcdGateway(
                        input.cluster(),
                        input.controlPlanes(),
                        (host, command) -> context.session(host).run(command)),
                new DefragmentJobs(input.controlPlanes(), context::session, ""),
                context.progress());
    }

    EtcdStatus status() {
        return gateway.status();
    }

    /** Whether a NOSPACE alarm is active. Fails if that cannot be known. */
    boolean outOfSpace() {
        var status = status();
        MaintenanceRules.requireQuorum(status, "check etcd's alarms");
        return status.raised(EtcdAlarm.NOSPACE);
    }

    /**
     * Discards all revisions before the current one, and waits until each healthy member has done so.
     *
     * @return the revision, or empty if it was already compacted
     */
    public Optional<Long> compact() {
        var what = "compact etcd";
        jobs.awaitEarlier(progress);
        var members = MaintenanceRules.requireHealthyMembers(status(), what);
        var revision = members.stream().mapToLong(MemberStatus::revision).max().orElseThrow();
        var request = new Request(
                what,
                "/v3/kv/compaction",
                "{\"revision\":\"" + revision + "\",\"physical\":true}",
                LONG,
                "required revision has been compacted");
        // The first request compacts all members. A repetition returns when that member has finished.
        var compacted = false;
        for (var member : members) {
            compacted |= gateway.send(member, request);
        }
        return compacted ? Optional.of(revision) : Optional.empty();
    }

    /**
     * Defragments one member, and waits until it is healthy again.
     *
     * @param force whether to proceed even if the other members have no quorum without it
     * @param override how the operator can set {@code force}
     */
    public Defragmented defragment(String name, boolean force, String override) {
        var what = "defragment etcd";
        jobs.awaitEarlier(progress);
        var status = status();
        var member = status.member(name, what);
        MaintenanceRules.requireHealthyMembers(status, what);
        MaintenanceRules.requireHealthy(member, what);
        if (!force) {
            MaintenanceRules.requireSpare(status, member, what, override);
        }
        MaintenanceRules.requireDisk(member, what);

        progress.line("defragmenting " + member.label());
        jobs.run(member, !status.raised(EtcdAlarm.NOSPACE), progress);
        var after = new AtomicReference<>(member);
        progress.await("etcd member " + member.label() + " to be healthy", RECOVERY, () -> {
            var now = status().member(member.id(), what);
            after.set(now);
            return now.healthy()
                    ? Optional.empty()
                    : Optional.of(now.condition().reason());
        });
        return new Defragmented(
                member.label(),
                member.space().bytes(),
                Objects.requireNonNull(after.get()).space().bytes());
    }

    /**
     * Disarms alarms. Disarms none if one of them is CORRUPT, unless forced.
     *
     * @param name the member that raised them, or "" for all alarms, including those of removed members
     */
    public Disarmed disarm(String name, boolean force) {
        var what = "disarm etcd alarms";
        var status = status();
        MaintenanceRules.requireQuorum(status, what);
        var id = name.isEmpty() ? "" : status.member(name, what).id();
        var alarms = status.alarms().stream()
                .filter(alarm -> id.isEmpty() || alarm.memberId().equals(id))
                .toList();
        if (!force && alarms.stream().anyMatch(alarm -> alarm.type().equals(EtcdAlarm.CORRUPT))) {
            throw MaintenanceRules.corrupt(alarms, what);
        }
        // With a CORRUPT alarm no member is healthy, but each one that has a leader accepts the request.
        var through = status.voters().stream()
                .filter(member -> !member.role().isEmpty())
                .min(Comparator.comparing(member -> member.condition().health()))
                .orElseThrow(() -> FailureKind.ETCD.error(
                        what,
                        "",
                        "no voting member responds: " + status.problems(),
                        "for details, run: kubeone-client etcd status"));
        for (var alarm : alarms) {
            var body = "{\"action\":\"DEACTIVATE\",\"memberID\":\"" + new BigInteger(alarm.memberId(), 16)
                    + "\",\"alarm\":\"" + alarm.type() + "\"}";
            gateway.send(through, new Request(what, "/v3/maintenance/alarm", body, SHORT));
        }
        var remaining = status.alarms().stream()
                .filter(alarm -> !alarms.contains(alarm))
                .map(alarm -> "the alarm " + alarm.sentence() + " is still active");
        var full = MaintenanceRules.full(status).stream()
                .map(member -> "the database of " + member.label() + " is "
                        + member.space().usage()
                        + "; to free space, run: kubeone-client etcd defragment --all --compact");
        return new Disarmed(alarms, Stream.concat(remaining, full).toList());
    }

    /**
     * Writes and deletes a key through each healthy member, because each enforces its own quota.
     *
     * @return the number of members
     */
    public int proveWrite() {
        var what = "write to etcd";
        var members = MaintenanceRules.requireHealthyMembers(status(), what);
        var key = "{\"key\":\"" + PROBE_KEY + "\"}";
        for (var member : members) {
            gateway.send(member, new Request(what, "/v3/kv/put", key, SHORT));
            gateway.send(member, new Request(what, "/v3/kv/deleterange", key, SHORT));
        }
        return members.size();
    }
}
