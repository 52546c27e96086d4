package dev.kubeone.client.command;

import dev.kubeone.client.compat.Dialect;
import dev.kubeone.client.dialogue.ClusterFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Selects the files that are written after a run. */
final class ClusterFilesOption {
    @Option(
            names = {"-b", "--backup"},
            defaultValue = "",
            paramLabel = "FILE",
            description = "Write the cluster's CAs to this archive with mode 0600. Default with kubeone: NAME.tar.gz "
                    + "beside the manifest.")
    private String backup;

    ClusterFiles files(RootCommand root, String manifest, String cluster) {
        var directory = root.console().directory();
        var named = Optional.of(backup).filter(file -> !file.isEmpty()).map(directory::resolve);
        if (root.dialect() == Dialect.CLIENT) {
            return new ClusterFiles(Optional.empty(), named);
        }
        var beside = directoryOf(directory.resolve(manifest)).orElse(directory);
        return new ClusterFiles(
                Optional.of(directory.resolve(cluster + "-kubeconfig")),
                Optional.of(named.orElse(beside.resolve(cluster + ".tar.gz"))));
    }

    /** A manifest from a pipe or a file descriptor has no directory to write to. */
    private static Optional<Path> directoryOf(Path manifest) {
        return Optional.ofNullable(manifest.normalize().getParent())
                .filter(parent -> Files.isRegularFile(manifest))
                .filter(parent -> !parent.toString().matches("/dev(/fd)?|/proc/.*"));
    }
}
