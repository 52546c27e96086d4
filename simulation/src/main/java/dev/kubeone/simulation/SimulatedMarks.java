package dev.kubeone.simulation;

import dev.kubeone.steps.record.Marks;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The ID, record and lock on a simulated host. They are files, as on a real one, and the lock's age is that of its file. */
record SimulatedMarks(SimulatedHost host, Path directory) {
    /** The effect and the output of marks.sh. */
    String command(Map<String, String> inputs) {
        return host.locked(() -> {
            var model = host.model();
            var file = inputs.getOrDefault("FILE", "");
            var expected = inputs.getOrDefault("EXPECTED", "");
            var mayWrite = model.owner().isEmpty()
                    ? Boolean.parseBoolean(inputs.get("CREATE")) || !expected.isEmpty()
                    : model.owner().equals(inputs.get("CLUSTER"));
            if (!file.isEmpty() && mayWrite && content(file).equals(expected)) {
                StateDirectory.write(directory.resolve(file), inputs.getOrDefault("WANTED", ""));
            }
            return Stream.of(Marks.ID, Marks.RECORD, Marks.LOCK)
                            .map(name -> name + "=" + content(name) + "\n")
                            .collect(Collectors.joining())
                    + "cluster=" + model.owner() + "\nnode="
                    + (model.membership().isPresent() || model.halfMade())
                    + "\nsilent=" + silentSeconds() + "\n";
        });
    }

    /** The lines of the collector. */
    Stream<String> facts() {
        var lock = content(Marks.LOCK);
        return Stream.of(
                        "id\t" + content(Marks.ID),
                        "record\t" + content(Marks.RECORD),
                        "lock\t" + (lock.isEmpty() ? "" : lock + "\t" + silentSeconds()))
                .filter(line -> !line.endsWith("\t"));
    }

    private String content(String file) {
        return StateDirectory.read(directory.resolve(file), String.class).orElse("");
    }

    private long silentSeconds() {
        return (System.currentTimeMillis()
                        - directory.resolve(Marks.LOCK).toFile().lastModified())
                / 1000;
    }
}
