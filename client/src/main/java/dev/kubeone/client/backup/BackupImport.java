package dev.kubeone.client.backup;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.run.BackupRequests;
import dev.kubeone.client.run.WorkerKeys;
import dev.kubeone.client.server.Server;
import dev.kubeone.model.backup.BackupAnswer;
import dev.kubeone.model.backup.BackupRequest;
import dev.kubeone.sealing.Sealer;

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
        var named = console.environment("KUBEONE_WORKER_KEY");
        var workerKey = named.isEmpty()
                ? WorkerKeys.ask(server)
                : WorkerKeys.read(console.directory().resolve(named));
        var request = new BackupRequest(
                BackupRequest.Action.IMPORT,
                backup.cluster(),
                backup.name(),
                null,
                archive.ownRecipients(),
                Sealer.seal(workerKey, archive.fileKey(), BackupRequest.FILE_KEY),
                false);
        return new BackupRequests(server).upload(request, archive::copyTo);
    }
}
