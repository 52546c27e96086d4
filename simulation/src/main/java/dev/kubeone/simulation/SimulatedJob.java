package dev.kubeone.simulation;

import dev.kubeone.hosts.HostAddress;
import dev.kubeone.hosts.HostException;
import dev.kubeone.hosts.Job;
import dev.kubeone.hosts.JobResult;
import dev.kubeone.hosts.OutputListener;
import dev.kubeone.hosts.Secret;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Starts a job, attaches to it or returns its recorded result, as a real host does. */
final class SimulatedJob {
    private static final int TAIL = 40;
    private static final String CHANGED = "kubeone: changed ";

    private final SimulatedWorld world;
    private final SimulatedHost host;
    private final HostAddress address;
    private final Job job;
    private final JobModel model;

    SimulatedJob(SimulatedWorld world, SimulatedHost host, HostAddress address, Job job) {
        this.world = world;
        this.host = host;
        this.address = address;
        this.job = job;
        this.model = JobModel.of(job.name());
    }

    JobResult run(OutputListener output) {
        var found = host.locked(this::poll);
        if (found.filter(this::goesOn).isEmpty()) {
            // Resolve secrets without the lock, because that can require a connection to this host.
            var secrets = job.secrets().get();
            found = Optional.of(host.locked(() -> poll().filter(this::goesOn).orElseGet(() -> start(secrets))));
        }
        var entry = found.get();
        return entry.succeeded(world.clock().nowMs())
                ? result(entry, true)
                : ended(new JobWatch(world, host, address, entry).untilOver(output));
    }

    /** Returns the job's last attempt, or fails if a newer run has fenced this one. */
    private Optional<LedgerEntry> poll() {
        host.settle();
        var seen = host.fence(job.scope());
        if (job.fence() < seen) {
            throw new HostException(
                    HostException.Kind.FENCED,
                    address.name(),
                    "a newer run (" + seen + ") of cluster " + job.scope() + " has used the host; this run is "
                            + job.fence(),
                    "check the status of the newer run",
                    null);
        }
        if (job.fence() > seen) {
            host.raiseFence(job.scope(), job.fence());
        }
        return host.job(job.id());
    }

    /** Whether the attempt is running or has succeeded, so that no new one is needed. */
    private boolean goesOn(LedgerEntry entry) {
        return !entry.over(world.clock().nowMs()) || entry.exitCode() == 0;
    }

    private LedgerEntry start(Map<String, Secret> secrets) {
        var attempt = host.job(job.id()).map(LedgerEntry::attempt).orElse(0) + 1;
        var lines = new ArrayList<>(model.output().apply(job.environment()));
        var exitCode = 0;
        var obstacle = obstacle(attempt, secrets);
        if (obstacle.isPresent()) {
            lines.subList(1, lines.size()).clear();
            obstacle.get().text().lines().forEach(lines::add);
            exitCode = obstacle.get().exitCode();
        } else if (wasRight()) {
            lines.removeIf(line -> line.startsWith(CHANGED));
        }
        var duration =
                Math.max(host.faults().atLeastMs(), world.clock().scaledMs(world.durationMs(job.name(), model, host)));
        if (duration > job.timeout().toMillis()) {
            duration = job.timeout().toMillis();
            exitCode = LedgerEntry.TIMED_OUT;
        }
        var entry = new LedgerEntry(
                job.id(),
                job.name(),
                job.scope(),
                job.environment(),
                attempt,
                world.clock().nowMs(),
                duration,
                exitCode,
                lines);
        host.write(entry);
        return entry;
    }

    /** Whether the host is already up to date, in which case the script reports no changes. */
    private boolean wasRight() {
        var now = world.clock().nowMs();
        var jobs = host.jobs();
        if (model.leavesNothing()) {
            return jobs.stream()
                    .anyMatch(before -> before.name().equals(job.name())
                            && before.succeeded(now)
                            && before.environment().equals(job.environment()));
        }
        var over = new LedgerEntry(job.id(), job.name(), job.scope(), job.environment(), 1, now - 1, 1, 0, List.of());
        var after = Stream.concat(jobs.stream(), Stream.of(over)).toList();
        return HostModel.of(host.identity(), after, now)
                .state()
                .equals(host.model().state());
    }

    /** An injected fault or a failed precondition. */
    private Optional<Faults.Failing> obstacle(int attempt, Map<String, Secret> secrets) {
        var fault = host.faults().failing().get(job.name());
        if (fault != null && attempt <= fault.attempts()) {
            return Optional.of(fault);
        }
        var situation =
                new JobPreconditions(host, host.model(), world.cluster(job.scope()), job.environment(), secrets);
        return model.obstacle().apply(situation).map(text -> new Faults.Failing(0, 1, text));
    }

    private JobResult ended(LedgerEntry entry) {
        if (entry.isCut()) {
            throw new HostException(
                    HostException.Kind.UNREACHABLE,
                    address.name(),
                    "the host rebooted while " + job.name() + " ran",
                    "retry to start the job again",
                    null);
        }
        if (entry.exitCode() == LedgerEntry.TIMED_OUT) {
            throw new HostException(
                    HostException.Kind.TIMED_OUT,
                    address.name(),
                    job.name() + " was stopped after " + job.timeout().toSeconds() + " s",
                    "check what it waited for, then retry",
                    null);
        }
        return result(entry, false);
    }

    private static JobResult result(LedgerEntry entry, boolean recorded) {
        List<String> lines = entry.lines();
        return new JobResult(
                entry.exitCode(),
                lines.subList(Math.max(0, lines.size() - TAIL), lines.size()),
                Duration.ofMillis(entry.durationMs()),
                recorded);
    }
}
