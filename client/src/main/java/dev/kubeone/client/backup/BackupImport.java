package dev.kubeone.client.backup;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.run.BackupRequests;
import dev.kubeone.client.run.WorkerKeys;
import dev.kubeone.client.server.Server;
import dev.kubeone.model.backup.BackupAnswer;
import dev.kubeone.model.backup.BackupRequest;
import dev.kubeone.sealing.Sealer;
import dev.kubeone.sealing.age.AgeHeader;
import dev.kubeone.sealing.age.AgeOutput;
import java.io.IOException;
import java.util.List;

/**
 * Copies an archive from this machine into the worker's store. The worker receives the key of this one archive, never
 * the operator's key. Requires the admin role.
 */
public record BackupImport(Server server, ConsoleContext console) {

    /**
     * Imports the archive under its own cluster and name. Importing it again is harmless.
     *
     * @return the stored backup and its location
     */
    public BackupAnswer run(ArchiveFile archive) {
        var backup = archive.backup();
        var request = new BackupRequest(
                BackupRequest.Action.IMPORT,
                backup.cluster(),
                backup.name(),
                null,
                archive.ownRecipients(),
                sealed(archive.fileKey()),
                null);
        return new BackupRequests(server).upload(request, archive::copyTo);
    }

    /** Imports a file from etcd as a bare snapshot of the cluster. It is encrypted on its way. */
    public BackupAnswer run(String cluster, SnapshotFile snapshot) {
        var fileKey = AgeHeader.newFileKey();
        var request = new BackupRequest(
                BackupRequest.Action.IMPORT_SNAPSHOT,
                cluster,
                snapshot.sha256(),
                null,
                List.of(),
                sealed(fileKey),
                null);
        return new BackupRequests(server).upload(request, sink -> {
            try {
                var encrypted = new AgeOutput(sink, fileKey);
                snapshot.copyTo(encrypted);
                encrypted.finish();
            } catch (IOException e) {
                throw BackupFileKind.unreadable(snapshot.path(), e);
            }
        });
    }

    private String sealed(byte[] fileKey) {
        var named = console.environment("KUBEONE_WORKER_KEY");
        var workerKey = named.isEmpty()
                ? WorkerKeys.ask(server)
                : WorkerKeys.read(console.directory().resolve(named));
        return Sealer.seal(workerKey, fileKey, BackupRequest.FILE_KEY);
    }
}
