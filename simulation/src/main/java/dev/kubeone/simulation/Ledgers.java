package dev.kubeone.simulation;

import dev.kubeone.simulation.SimulatedHost.Identity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * Caches the ledgers of all simulated hosts. A ledger is reread only if its directory's modification time changes,
 * because other processes can write to it.
 */
final class Ledgers {
    /** Modification times are coarse, so a recently changed directory is always reread. */
    private static final long STEP_MS = 50;

    private final ConcurrentMap<Path, Ledger> known = new ConcurrentHashMap<>();

    /**
     * @param jobs the last attempt of each job, in order of completion
     * @param lastEndMs when the last job finishes
     * @param model the host's state after all jobs
     */
    record Ledger(long changedMs, List<LedgerEntry> jobs, long lastEndMs, Optional<HostModel> model) {
        private static final Ledger NONE = new Ledger(0, List.of(), 0, Optional.empty());
    }

    List<LedgerEntry> jobs(Path folder) {
        return ledger(folder).jobs();
    }

    /** The host's current state according to its ledger. */
    HostModel model(Path folder, Identity identity, long nowMs) {
        var ledger = ledger(folder);
        if (ledger.model().isPresent() && nowMs >= ledger.lastEndMs()) {
            return ledger.model().get();
        }
        var model = HostModel.of(identity, ledger.jobs(), nowMs);
        if (nowMs >= ledger.lastEndMs()) {
            known.replace(
                    folder,
                    ledger,
                    new Ledger(ledger.changedMs(), ledger.jobs(), ledger.lastEndMs(), Optional.of(model)));
        }
        return model;
    }

    private Ledger ledger(Path folder) {
        var changedMs = changedMs(folder);
        var before = known.get(folder);
        if (before != null && before.changedMs() == changedMs) {
            return before;
        }
        var lookedMs = System.currentTimeMillis();
        var jobs = read(folder);
        var lastEndMs = jobs.isEmpty() ? 0 : jobs.get(jobs.size() - 1).endsAtMs();
        var now = new Ledger(changedMs, jobs, lastEndMs, Optional.empty());
        if (changedMs + STEP_MS < lookedMs) {
            known.put(folder, now);
        }
        return now;
    }

    private static long changedMs(Path folder) {
        try {
            return Files.getLastModifiedTime(folder).toMillis();
        } catch (NoSuchFileException none) {
            return Ledger.NONE.changedMs();
        } catch (IOException e) {
            throw new UncheckedIOException("read " + folder, e);
        }
    }

    private static List<LedgerEntry> read(Path folder) {
        return StateDirectory.names(folder).stream()
                .map(name -> StateDirectory.read(folder.resolve(name), LedgerEntry.class))
                .flatMap(Optional::stream)
                .sorted(inOrder())
                .toList();
    }

    static Comparator<LedgerEntry> inOrder() {
        return Comparator.comparingLong(LedgerEntry::endsAtMs).thenComparing(LedgerEntry::id);
    }
}
