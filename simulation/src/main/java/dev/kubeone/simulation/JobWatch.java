package dev.kubeone.simulation;

import dev.kubeone.hosts.HostAddress;
import dev.kubeone.hosts.HostException;
import dev.kubeone.hosts.OutputListener;

/** Waits for a job attempt to finish and streams its output. */
final class JobWatch {
    private static final long SIGN_OF_LIFE_MS = 1000;

    private final SimulatedWorld world;
    private final SimulatedHost host;
    private final HostAddress address;
    private final LedgerEntry entry;

    JobWatch(SimulatedWorld world, SimulatedHost host, HostAddress address, LedgerEntry entry) {
        this.world = world;
        this.host = host;
        this.address = address;
        this.entry = entry;
    }

    /** @return the finished attempt */
    LedgerEntry untilOver(OutputListener output) {
        var clock = world.clock();
        var emitted = 0;
        var lastSign = clock.nowMs();
        for (var now = lastSign; !current().over(now); now = clock.nowMs()) {
            var heard = emit(output, emitted, now);
            if (heard > emitted || now - lastSign >= SIGN_OF_LIFE_MS) {
                lastSign = now;
                if (heard == emitted) {
                    output.line(null);
                }
                emitted = heard;
            }
            var next = emitted < entry.lines().size() ? entry.lineAtMs(emitted) : entry.endsAtMs();
            if (!clock.pauseTowards(next)) {
                throw detached();
            }
            SimulatedSession.requireReachable(host, address);
        }
        emit(output, emitted, Long.MAX_VALUE);
        return host.locked(() -> {
            host.settle();
            return current();
        });
    }

    /** Reads the attempt again, because a reboot may have interrupted it. */
    private LedgerEntry current() {
        return host.job(entry.id()).orElse(entry);
    }

    private int emit(OutputListener output, int emitted, long nowMs) {
        var next = emitted;
        while (next < entry.lines().size() && entry.lineAtMs(next) <= nowMs) {
            output.line(entry.lines().get(next++));
        }
        return next;
    }

    private HostException detached() {
        return new HostException(
                HostException.Kind.UNREACHABLE,
                address.name(),
                "following " + entry.name() + " was interrupted",
                "retry; the job is still running",
                null);
    }
}
