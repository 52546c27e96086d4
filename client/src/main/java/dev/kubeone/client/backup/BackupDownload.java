package dev.kubeone.client.backup;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.console.PrivateFile;
import dev.kubeone.client.run.BackupRequests;
import dev.kubeone.model.backup.Backup;
import dev.kubeone.model.backup.BackupAnswer;
import dev.kubeone.model.backup.BackupRequest;
import dev.kubeone.model.backup.BackupRequest.Action;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.sealing.age.AgeException;
import dev.kubeone.sealing.age.AgeInput;
import dev.kubeone.sealing.age.AgeKey;
import dev.kubeone.workflows.backup.DigestedOutput;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Saves archives and snapshots on this machine, with mode 0600. An existing file is replaced only by a complete one.
 * Snapshots are encrypted in transit with a key that exists only in this process. Requires the admin role.
 */
public final class BackupDownload {

    private final BackupRequests requests;
    private final AgeKey transit = AgeKey.generate();

    /** @param file a path, or "-" for standard output */
    public record Target(ConsoleContext console, String file) {

        public boolean standardOutput() {
            return file.equals("-");
        }

        private BackupAnswer write(String what, PrivateFile.Content<BackupAnswer> content) {
            if (!standardOutput()) {
                return PrivateFile.stream(console.directory().resolve(file), what, "specify a writable path", content);
            }
            try {
                var answer = content.writeTo(console.out());
                if (console.out().checkError()) {
                    throw new IOException("it is closed, or its disk is full");
                }
                return answer;
            } catch (IOException e) {
                throw FailureKind.USAGE.error(
                        "write " + what, "standard output", String.valueOf(e.getMessage()), "specify a file", e);
            }
        }
    }

    public BackupDownload(BackupRequests requests) {
        this.requests = requests;
    }

    /** Saves an encrypted archive. */
    public BackupAnswer backup(Backup backup, Target file) {
        return save(BackupRequest.of(Action.DOWNLOAD, backup.cluster(), backup.name(), List.of()), file, false);
    }

    /** Takes a snapshot and saves it as a plain file. Nothing is added to the store. */
    public BackupAnswer snapshot(KubeOneCluster manifest, Target file) {
        return save(BackupRequest.of(Action.SNAPSHOT, manifest, "", List.of(transit.recipient())), file, true);
    }

    private BackupAnswer save(BackupRequest request, Target target, boolean decrypt) {
        return target.write(decrypt ? "the snapshot" : "the backup", sink -> {
            var digested = new DigestedOutput(sink);
            try {
                var answer = requests.download(
                        request,
                        received ->
                                (decrypt ? AgeInput.open(received, List.of(transit)) : received).transferTo(digested));
                if (!digested.sha256().equals(answer.sha256())) {
                    throw damaged(request, "has the wrong digest", null);
                }
                return answer;
            } catch (AgeException e) {
                throw damaged(request, String.valueOf(e.getMessage()), e);
            }
        });
    }

    private static OperatorException damaged(BackupRequest request, String fault, @Nullable Exception cause) {
        return FailureKind.RUNTIME.error(
                request.action().what(),
                request.cluster(),
                "the received file " + fault,
                "run the command again",
                cause);
    }
}
