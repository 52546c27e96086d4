package dev.kubeone.client.command;

import dev.kubeone.client.compat.Dialect;
import dev.kubeone.client.follow.ClusterFiles;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Selects the files that are written after a run. */
final class ClusterFilesOption extends CommandPart {
    @Option(
            names = {"-b", "--backup"},
            paramLabel = "FILE",
            description = "Write the cluster's CAs and their keys to this unencrypted archive with mode 0600.")
    private String backup = "";

    ClusterFiles files(String cluster) {
        var directory = console().directory();
        return new ClusterFiles(
                Optional.of(directory.resolve(cluster + "-kubeconfig"))
                        .filter(any -> root().dialect() != Dialect.CLIENT),
                Optional.of(backup).filter(file -> !file.isEmpty()).map(directory::resolve));
    }
}
