package dev.kubeone.simulation;

import dev.kubeone.simulation.SimulatedHost.Identity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Caches the ledgers of all simulated hosts. Other processes can write to them, so a ledger is reread if its directory's
 * modification time changes. Only entries with new content are parsed.
 */
final class Ledgers {
    /** Modification times are coarse, so a recently changed directory is always reread. */
    private static final long STEP_MS = 50;

    private static final long DAY_MS = Duration.ofDays(1).toMillis();

    private final ConcurrentMap<Path, Ledger> known = new ConcurrentHashMap<>();

    /**
     * @param changedMs the modification time for which this is valid, or -1 if it must be reread
     * @param entries the last attempt of each job, by the content of its file
     * @param jobs the same, in order of completion
     * @param lastEndMs when the last job finishes
     * @param model the host's state after all jobs
     */
    record Ledger(
            long changedMs,
            Map<String, LedgerEntry> entries,
            List<LedgerEntry> jobs,
            long lastEndMs,
            Optional<HostModel> model) {
        private static final Ledger NONE = new Ledger(0, Map.of(), List.of(), 0, Optional.empty());
    }

    /**
     * Stores an entry, and sets the directory's modification time to a random one in the past. Readers then see the change
     * and can cache the result at once. Requires the host's lock.
     */
    static void write(Path file, LedgerEntry entry) {
        StateDirectory.write(file, entry);
        var past = System.currentTimeMillis() - ThreadLocalRandom.current().nextLong(2 * STEP_MS, DAY_MS);
        try {
            Files.setLastModifiedTime(file.resolveSibling("."), FileTime.fromMillis(past));
        } catch (IOException e) {
            throw new UncheckedIOException("write " + file, e);
        }
    }

    List<LedgerEntry> jobs(Path directory) {
        return ledger(directory).jobs();
    }

    /** The host's current state according to its ledger. */
    HostModel model(Path directory, Identity identity, long nowMs) {
        var ledger = ledger(directory);
        if (ledger.model().isPresent() && nowMs >= ledger.lastEndMs()) {
            return ledger.model().get();
        }
        var model = HostModel.of(identity, ledger.jobs(), nowMs);
        if (nowMs >= ledger.lastEndMs()) {
            known.replace(
                    directory,
                    ledger,
                    new Ledger(
                            ledger.changedMs(),
                            ledger.entries(),
                            ledger.jobs(),
                            ledger.lastEndMs(),
                            Optional.of(model)));
        }
        return model;
    }

    private Ledger ledger(Path directory) {
        var changedMs = changedMs(directory);
        var before = known.getOrDefault(directory, Ledger.NONE);
        if (before.changedMs() == changedMs) {
            return before;
        }
        var validFor = changedMs + STEP_MS < System.currentTimeMillis() ? changedMs : -1;
        var entries = read(directory, before.entries());
        var jobs = entries.values().stream().sorted(inOrder()).toList();
        var lastEndMs = jobs.isEmpty() ? 0 : jobs.get(jobs.size() - 1).endsAtMs();
        var model = before.model().filter(any -> jobs.equals(before.jobs()));
        var now = new Ledger(validFor, entries, jobs, lastEndMs, model);
        known.put(directory, now);
        return now;
    }

    private static long changedMs(Path directory) {
        try {
            return Files.getLastModifiedTime(directory).toMillis();
        } catch (NoSuchFileException none) {
            return Ledger.NONE.changedMs();
        } catch (IOException e) {
            throw new UncheckedIOException("read " + directory, e);
        }
    }

    private static Map<String, LedgerEntry> read(Path directory, Map<String, LedgerEntry> parsed) {
        var entries = new HashMap<String, LedgerEntry>();
        for (var name : StateDirectory.names(directory)) {
            var file = directory.resolve(name);
            StateDirectory.text(file)
                    .ifPresent(text -> entries.put(
                            text,
                            Objects.requireNonNullElseGet(
                                    parsed.get(text), () -> StateDirectory.parse(file, text, LedgerEntry.class))));
        }
        return entries;
    }

    static Comparator<LedgerEntry> inOrder() {
        return Comparator.comparingLong(LedgerEntry::endsAtMs).thenComparing(LedgerEntry::id);
    }
}
