package dev.kubeone.simulation;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The files of one simulated host: identity, ledger, journal and faults. */
final class SimulatedHost {
    private static final Duration BOOT = Duration.ofSeconds(20);

    /** The host's display name and address. */
    record Identity(String name, String address) {}

    private final StateDirectory root;
    private final Path directory;
    private final String key;
    private final SimulatedClock clock;

    SimulatedHost(StateDirectory root, String key, SimulatedClock clock) {
        this.root = root;
        this.directory = root.host(key);
        this.key = key;
        this.clock = clock;
    }

    static String key(String name, String address) {
        return StateDirectory.safe(name) + "_" + StateDirectory.safe(address);
    }

    String key() {
        return key;
    }

    /** Stores the host's identity on the first connection. */
    void meet(String name, String address) {
        if (StateDirectory.read(identityFile(), Identity.class).isEmpty()) {
            locked(() -> {
                StateDirectory.write(identityFile(), new Identity(name, address));
                return key;
            });
        }
    }

    /** Immutable once written. */
    Identity identity() {
        return root.identities()
                .computeIfAbsent(
                        key,
                        any -> StateDirectory.read(identityFile(), Identity.class)
                                .orElseThrow(() -> new IllegalStateException("unknown simulated host " + key)));
    }

    Faults faults() {
        return Faults.read(root.faults(identity().name()));
    }

    /** The epoch milliseconds until which the host is unreachable; in the past if it is reachable. */
    long awayUntilMs() {
        var faults = faults();
        var now = clock.nowMs();
        return faults.reboots().stream()
                .filter(reboot -> reboot <= now)
                .map(reboot -> reboot + clock.scaledMs(BOOT))
                .reduce(faults.unreachableUntil(), Math::max);
    }

    boolean reachable() {
        return awayUntilMs() <= clock.nowMs();
    }

    <T> T locked(Supplier<T> work) {
        return new DirectoryLock(directory).locked(work);
    }

    Optional<LedgerEntry> job(String id) {
        return StateDirectory.read(jobFile(id), LedgerEntry.class).map(entry -> asCut(entry, faults()));
    }

    /** The last attempt of each job, in order of completion. */
    List<LedgerEntry> jobs() {
        var jobs = root.ledgers().jobs(directory.resolve("jobs"));
        var faults = faults();
        return faults.reboots().isEmpty()
                ? jobs
                : jobs.stream()
                        .map(entry -> asCut(entry, faults))
                        .sorted(Ledgers.inOrder())
                        .toList();
    }

    /** Stores a new attempt. Requires the lock. */
    void write(LedgerEntry entry) {
        Ledgers.write(jobFile(entry.id()), entry);
        new Journal(directory).catchUp(List.of(entry), clock.nowMs());
    }

    /** Updates the ledger and journal to the current time. Requires the lock. */
    void settle() {
        var jobs = jobs();
        jobs.stream().filter(LedgerEntry::isCut).forEach(entry -> Ledgers.write(jobFile(entry.id()), entry));
        new Journal(directory).catchUp(jobs, clock.nowMs());
    }

    /** The highest fencing number seen in a scope. */
    long fence(String scope) {
        return StateDirectory.read(fenceFile(scope), Long.class).orElse(0L);
    }

    /** Requires the lock. */
    void raiseFence(String scope, long fence) {
        StateDirectory.write(fenceFile(scope), fence);
    }

    SimulatedMarks marks() {
        return new SimulatedMarks(this, directory.resolve("marks"));
    }

    /** Removes all jobs, fences and marks. The journal is kept for tests. */
    void forgetJobs() {
        locked(() -> {
            StateDirectory.empty(directory.resolve("jobs"));
            StateDirectory.empty(directory.resolve("fences"));
            StateDirectory.empty(directory.resolve("marks"));
            return key;
        });
    }

    HostModel model() {
        return faults().reboots().isEmpty()
                ? root.ledgers().model(directory.resolve("jobs"), identity(), clock.nowMs())
                : HostModel.of(identity(), jobs(), clock.nowMs());
    }

    long reboots() {
        return faults().reboots().stream()
                .filter(reboot -> reboot <= clock.nowMs())
                .count();
    }

    /** Marks a job as interrupted if the host rebooted while it ran. */
    private LedgerEntry asCut(LedgerEntry entry, Faults faults) {
        return faults.reboots().stream()
                .filter(reboot -> reboot >= entry.startedAtMs() && reboot < entry.endsAtMs() && reboot <= clock.nowMs())
                .min(Comparator.naturalOrder())
                .map(entry::cutAt)
                .orElse(entry);
    }

    private Path identityFile() {
        return directory.resolve("host.json");
    }

    private Path jobFile(String id) {
        return directory.resolve("jobs").resolve(StateDirectory.safe(id) + ".json");
    }

    private Path fenceFile(String scope) {
        return directory.resolve("fences").resolve(StateDirectory.safe(scope) + ".json");
    }
}
