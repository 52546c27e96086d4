package dev.kubeone.simulation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Collectors;

/**
 * An append-only log in the format of a real host's journal: {@code <epoch-ms> start|end <job id> <attempt> <exit code,
 * "-" or "cut">}.
 *
 * <p>It is derived from the ledger. If a process dies between the two writes, the next reader adds the missing line.
 */
final class Journal {
    private final Path file;

    Journal(Path directory) {
        this.file = directory.resolve("journal");
    }

    /** Appends the missing lines of these attempts. Requires the host's lock. */
    void catchUp(List<LedgerEntry> entries, long nowMs) {
        var known = known();
        append(entries.stream().map(entry -> missing(entry, known, nowMs)).collect(Collectors.joining()));
    }

    private static String missing(LedgerEntry entry, String known, long nowMs) {
        var what = entry.id() + " " + entry.attempt() + " ";
        var missing = new StringBuilder();
        if (!known.contains(" start " + what)) {
            missing.append(entry.startedAtMs()).append(" start ").append(what).append("-\n");
        }
        if (entry.over(nowMs) && !known.contains(" end " + what)) {
            missing.append(entry.endsAtMs())
                    .append(" end ")
                    .append(what)
                    .append(entry.journalCode())
                    .append('\n');
        }
        return missing.toString();
    }

    private String known() {
        try {
            return Files.readString(file);
        } catch (NoSuchFileException e) {
            return "";
        } catch (IOException e) {
            throw new UncheckedIOException("read " + file, e);
        }
    }

    private void append(String text) {
        if (text.isEmpty()) {
            return;
        }
        try {
            Files.writeString(file, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "append to " + file + ": " + text.lines().collect(Collectors.joining("; ")), e);
        }
    }
}
