package dev.kubeone.simulation;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Faults injected through {@code faults/<host>.yaml} or {@code faults/cluster.yaml}. They apply as long as the file
 * exists.
 *
 * @param unreachableUntil epoch milliseconds until which the host is unreachable, or 0
 * @param reboots reboot times in epoch milliseconds; a reboot interrupts jobs and makes the host briefly unreachable
 * @param slow multiplies the duration of new jobs; 0 means 1
 * @param atLeastMs minimum duration of new jobs, regardless of the simulation speed
 * @param reachedAfterMs delay before each command, job or API connection, regardless of the simulation speed
 * @param failing failures by job name. For a cluster the keys are {@code service shop/web} (responds with the exit code
 *     as its status), {@code job shop/smoke}, {@code deployment shop/web} (no available replica; the text names its node), {@code pod
 *     kube-system/canal} (never rolls out), {@code aggregated api} (unavailable) and {@code network policies} (not enforced)
 * @param podsHeld whether a disruption budget blocks evictions from the node
 * @param podsHeldBy the budget's namespace and name; defaults to the simulation's budget
 * @param facts overrides of observed facts: {@code machine.cpus: "1"}
 */
record Faults(
        long unreachableUntil,
        List<Long> reboots,
        double slow,
        long atLeastMs,
        long reachedAfterMs,
        Map<String, Failing> failing,
        Map<String, String> facts,
        boolean podsHeld,
        String podsHeldBy) {
    private static final YAMLMapper YAML = new YAMLMapper();
    private static final Faults NONE = new Faults(0, List.of(), 1, 0, 0, Map.of(), Map.of(), false, "");

    Faults {
        reboots = reboots == null ? List.of() : List.copyOf(reboots);
        slow = slow == 0 ? 1 : slow;
        failing = failing == null ? Map.of() : Map.copyOf(failing);
        facts = facts == null ? Map.of() : Map.copyOf(facts);
        podsHeldBy = podsHeldBy == null ? "" : podsHeldBy;
    }

    /**
     * @param attempts how many attempts of each job fail; 0 means all
     * @param exitCode 0 means 1
     * @param text the last line of output
     */
    record Failing(int attempts, int exitCode, String text) {
        Failing {
            attempts = attempts == 0 ? Integer.MAX_VALUE : attempts;
            exitCode = exitCode == 0 ? 1 : exitCode;
            text = text == null ? "an injected fault" : text;
        }
    }

    /** @throws UncheckedIOException if the file cannot be parsed */
    static Faults read(Path file) {
        // Unlike notExists, this creates no exception for the usual case.
        if (!Files.isRegularFile(file)) {
            return NONE;
        }
        try {
            var text = Files.readString(file);
            return text.isBlank() ? NONE : YAML.readValue(text, Faults.class);
        } catch (NoSuchFileException e) {
            return NONE;
        } catch (IOException e) {
            throw new UncheckedIOException("read " + file, e);
        }
    }
}
