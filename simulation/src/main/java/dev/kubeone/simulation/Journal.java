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

    Journal(Path folder) {
        this.file = folder.resolve("journal");
    }

    /** Appends the missing lines of an attempt. Requires the host's lock. */
    void catchUp(LedgerEntry entry, long nowMs) {
        var known = known();
        var what = entry.id() + " " + entry.attempt() + " ";
        var missing = new StringBuilder();
        if (known.stream().noneMatch(line -> line.contains(" start " + what))) {
            missing.append(entry.startedAtMs()).append(" start ").append(what).append("-\n");
        }
        if (entry.over(nowMs) && known.stream().noneMatch(line -> line.contains(" end " + what))) {
            missing.append(entry.endsAtMs())
                    .append(" end ")
                    .append(what)
                    .append(entry.journalCode())
                    .append('\n');
        }
        append(missing.toString());
    }

    private List<String> known() {
        try {
            return Files.readAllLines(file);
        } catch (NoSuchFileException e) {
            return List.of();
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
