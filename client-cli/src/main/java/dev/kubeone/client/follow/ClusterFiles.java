package dev.kubeone.client.follow;

import dev.kubeone.client.console.PrivateFile;
import dev.kubeone.client.run.Kubeconfigs;
import dev.kubeone.client.run.PkiArchive;
import dev.kubeone.client.server.Server;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The admin kubeconfig and the backup archive that are written after a run, both with mode 0600. */
public record ClusterFiles(Optional<Path> kubeconfig, Optional<Path> backup) {
    /** The exit codes of a run that has left a working cluster. */
    private static final Set<Integer> FINISHED =
            Set.of(0, FailureKind.DONE_IN_PART.exitCode(), FailureKind.DRIFT.exitCode());

    private static final String KUBECONFIG_ADVICE = "run the command in a writable directory";

    /** Fails before the run instead of after it. */
    public void checkWritable() {
        kubeconfig.ifPresent(file -> checkWritable(file, "the kubeconfig", KUBECONFIG_ADVICE));
        backup.ifPresent(file -> checkWritable(file, "the backup archive", "specify a writable path with --backup"));
    }

    private static void checkWritable(Path file, String what, String next) {
        var directory = file.toAbsolutePath().getParent();
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            throw unwritable(file, what, "it is not a regular file", next);
        }
        if (directory == null || !Files.isDirectory(directory) || !Files.isWritable(directory)) {
            throw unwritable(file, what, "its directory does not exist or is read-only", next);
        }
    }

    private static OperatorException unwritable(Path file, String what, String why, String next) {
        return FailureKind.USAGE.error("write " + what, file.toString(), why + "; nothing was changed", next);
    }

    /** Warns that the files are not written because of a flag. */
    public void reportSkipped(Screen screen, String flag) {
        Stream.concat(kubeconfig.stream(), backup.stream())
                .forEach(file -> screen.console().warn(file + " is not written with " + flag));
    }

    /** Writes the files if the run has finished. Otherwise, existing files remain unchanged. */
    public void writeAfter(int exitCode, Screen screen, KubeOneCluster manifest, Server server) {
        if (!FINISHED.contains(exitCode)) {
            return;
        }
        kubeconfig.ifPresent(file -> {
            PrivateFile.write(file, new Kubeconfigs(server).fetch(manifest), "the kubeconfig", KUBECONFIG_ADVICE);
            screen.say("Wrote " + file);
        });
        backup.ifPresent(file -> {
            new PkiArchive(server).write(manifest, file);
            screen.say("Wrote " + file);
        });
    }
}
