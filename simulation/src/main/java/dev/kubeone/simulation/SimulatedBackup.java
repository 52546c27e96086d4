package dev.kubeone.simulation;

import java.util.Map;
import java.util.stream.Collectors;

/** The output of the scripts that take and verify backups. Simulated snapshots have no data, so nothing is restored. */
final class SimulatedBackup {

    private SimulatedBackup() {}

    /** Returns the output of {@code read-backup-files.sh}. */
    static String files(Map<String, String> inputs, String caHash, String version) {
        return SimulatedKeys.output(inputs.getOrDefault("FILES", ""))
                        .lines()
                        .map(line -> line.split(" ", 2))
                        .map(file -> "file " + file[1] + " " + file[0] + "\n")
                        .collect(Collectors.joining())
                + "value caHash " + caHash + "\nvalue kubernetesVersion " + version + "\n";
    }

    /** Returns the output of {@code verify-in-scratch.sh}. */
    static String verified(Map<String, String> inputs) {
        var revision = Long.parseLong(inputs.getOrDefault("REVISION", "0"));
        return "revision=" + revision + "\nnamespaces=4\nkeys=" + revision / 2 + "\n";
    }
}
