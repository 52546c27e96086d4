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
 * The ledgers of all hosts of a world, each read again only when something in its folder was replaced: a question about a
 * cluster costs a look at the time of one folder a host, whatever the hosts have been through. Other processes may write
 * to the same folders.
 */
final class Ledgers {
    /** Times of files move in steps: what was replaced a moment ago may be replaced again without showing. */
    private static final long STEP_MS = 50;

    private final ConcurrentMap<Path, Ledger> known = new ConcurrentHashMap<>();

    /**
     * @param jobs the last attempt of each, in the order in which they end
     * @param lastEndMs when the last of them ends
     * @param model what they make of the host once all are over
     */
    record Ledger(long changedMs, List<LedgerEntry> jobs, long lastEndMs, Optional<HostModel> model) {
        private static final Ledger NONE = new Ledger(0, List.of(), 0, Optional.empty());
    }

    List<LedgerEntry> jobs(Path folder) {
        return ledger(folder).jobs();
    }

    /** What the jobs of a ledger have made of a host by now. */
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
            throw new UncheckedIOException("look at " + folder, e);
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
