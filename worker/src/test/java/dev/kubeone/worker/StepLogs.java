package dev.kubeone.worker;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the step logs of one run, across all workers. */
final class StepLogs {
    private static final Pattern ATTEMPT = Pattern.compile("attempt \\d+ of .*");

    private final Path folder;

    StepLogs(Path folder) {
        this.folder = folder;
    }

    /** Returns the start time of each attempt, in epoch milliseconds. */
    List<Long> attempts(String step) {
        return moments(step, ATTEMPT);
    }

    /** Returns the times at which an attempt finished and was about to report its result. */
    List<Long> done(String step) {
        return moments(step, Pattern.compile("done: .*"));
    }

    private List<Long> moments(String step, Pattern said) {
        return lines(step)
                .map(line -> line.split(" ", 2))
                .filter(line -> line.length == 2 && said.matcher(line[1]).matches())
                .map(line -> Instant.parse(line[0]).toEpochMilli())
                .toList();
    }

    private Stream<String> lines(String step) {
        try {
            return Files.readAllLines(folder.resolve(step.replaceAll("[^A-Za-z0-9._-]", "-") + ".log")).stream();
        } catch (NoSuchFileException e) {
            return Stream.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
