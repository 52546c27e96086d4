package dev.kubeone.steps.record;

import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.record.RecordPlan;
import dev.kubeone.model.record.RunLock;
import dev.kubeone.model.tracking.LockClaim;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Takes, renews and releases a cluster's lock. It is on every control plane that responds, and needs no majority, so that a
 * cluster can be rescued from its last host. Two runs exclude each other if they reach one control plane in common.
 */
public record LockFiles(MarkFiles files) {
    /**
     * The result of a renewal.
     *
     * @param displacedBy a later lock
     * @param held whether a control plane still has the run's lock
     * @param responded the control planes whose lock could be read
     */
    public record Renewal(Optional<RunLock> displacedBy, boolean held, List<HostConfig> responded) {}

    /**
     * Takes the lock, unless another run has taken or renewed it since the plan's observation. All runs use the same order, so
     * the first control plane decides a race.
     *
     * @return the control planes that have the lock; empty if the cluster must be observed again
     * @throws OperatorException if no control plane takes it
     */
    public List<HostConfig> take(List<HostConfig> controlPlanes, RunLock wanted, RecordPlan plan, RunKind kind) {
        var text = Marks.text(wanted);
        var taken = new LinkedHashMap<HostConfig, String>();
        var results = new ArrayList<MarkFiles.OnHost>();
        var ordered = controlPlanes.stream()
                .sorted(Comparator.comparing(HostConfig::privateAddress))
                .toList();
        for (var seen : files.read(ordered)) {
            var before = seen.marks().filter(marks -> isFree(marks, wanted, plan, kind, !taken.isEmpty()));
            var after = before.map(marks -> files.replace(seen.host(), Marks.LOCK, marks.lockText(), text, true))
                    .orElse(seen);
            results.add(after);
            if (after.marks().filter(marks -> marks.lockText().equals(text)).isPresent()) {
                taken.put(seen.host(), before.map(Marks::lockText).orElse(""));
            } else if (after.marks().isPresent()) {
                taken.forEach((host, earlier) -> files.replace(host, Marks.LOCK, text, earlier, false));
                return List.of();
            }
        }
        if (taken.isEmpty()) {
            throw MarkFiles.notWritten(results);
        }
        return List.copyOf(taken.keySet());
    }

    /** @param decided whether the run already has the lock on an earlier control plane */
    private static boolean isFree(Marks marks, RunLock wanted, RecordPlan plan, RunKind kind, boolean decided) {
        return marks.lock()
                .map(lock -> lock.isOf(wanted.holder().run())
                        || lock.epoch() < plan.epoch()
                        || (lock.epoch() == plan.epoch()
                                && (decided
                                        || !plan.takesOver()
                                        || LockState.mayTakeOver(kind, lock, marks.lockIsSilent()))))
                .orElse(true);
    }

    /** Renews the lock on every control plane, including one that was unreachable when it was taken. */
    public Renewal renew(LockClaim claim, UnaryOperator<RunLock> change) {
        var seen = files.read(claim.controlPlanes());
        var own = locks(seen).filter(lock -> lock.isOf(claim.run())).toList();
        var held = !own.isEmpty() && own.stream().noneMatch(lock -> lock.state() == RunLock.State.RELEASED);
        var after = seen;
        if (held && later(seen, claim).isEmpty()) {
            var text = Marks.text(change.apply(own.get(0)));
            after = files.replace(seen, Marks.LOCK, any -> text, false);
        }
        return new Renewal(
                later(after, claim),
                held,
                seen.stream()
                        .filter(host -> host.marks().isPresent())
                        .map(MarkFiles.OnHost::host)
                        .toList());
    }

    /** Nothing stays on a host that has not become part of the cluster. Returns the failures. */
    public List<Failure> release(List<HostConfig> controlPlanes, String run, long nowMs) {
        Function<Marks, String> released = marks -> marks.lock()
                .filter(lock -> lock.isOf(run))
                .map(lock -> marks.owner().isEmpty() ? "" : Marks.text(lock.renewed(RunLock.State.RELEASED, "", nowMs)))
                .orElse(marks.lockText());
        // The second pass has work only if another worker has renewed the lock since it was read.
        var first = files.replace(files.read(controlPlanes), Marks.LOCK, released, false);
        return files.replace(first, Marks.LOCK, released, false).stream()
                .flatMap(host -> Stream.ofNullable(host.problem()))
                .toList();
    }

    private Optional<RunLock> later(List<MarkFiles.OnHost> hosts, LockClaim claim) {
        return locks(hosts)
                .filter(lock -> !lock.isOf(claim.run()) && lock.epoch() >= claim.epoch())
                .min(Comparator.comparingLong(RunLock::epoch));
    }

    private Stream<RunLock> locks(List<MarkFiles.OnHost> hosts) {
        return files.own(hosts).flatMap(marks -> marks.lock().stream());
    }
}
