package dev.kubeone.hosts;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;

/**
 * The record of jobs on a host, stored under {@value #DIRECTORY}. Jobs older than 14 days are removed automatically.
 */
public final class Ledger {
    public static final String DIRECTORY = "/var/lib/kubeone";

    private Ledger() {}

    /** Removes all jobs and fences from a host as the last action of a reset. Fails if a job is running. */
    public static Command removal() {
        return new Command("RemoveLedger", script("remove-ledger.sh"), Map.of(), Duration.ofMinutes(1));
    }

    private static String script(String name) {
        try (var stream = Ledger.class.getResourceAsStream("/dev/kubeone/hosts/ssh/" + name)) {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("could not read script " + name, e);
        }
    }
}
