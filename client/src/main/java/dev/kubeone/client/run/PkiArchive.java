package dev.kubeone.client.run;

import dev.kubeone.client.console.PrivateFile;
import dev.kubeone.client.server.Server;
import dev.kubeone.model.access.PkiArchiveAnswer;
import dev.kubeone.model.access.PkiArchiveRequest;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.sealing.RecipientKey;
import dev.kubeone.workflows.trust.WorkflowTypes;
import java.nio.file.Path;

/**
 * Fetches a cluster's CAs and keys as a tar.gz archive with the layout of KubeOne's backup. The archive is encrypted in
 * transit with a key that exists only in this process. Requires the admin role.
 */
public record PkiArchive(Server server) {
    /**
     * Writes the archive atomically with mode 0600. An existing file is replaced only by a complete archive.
     *
     * @throws OperatorException if the archive cannot be fetched or written
     */
    public void write(KubeOneCluster manifest, Path file) {
        var key = RecipientKey.generate();
        var request = new PkiArchiveRequest(manifest, key.publicKeyset());
        var answer = WorkerRequest.start(
                        server, WorkflowTypes.PKI_ARCHIVE, "fetch the CAs and keys", manifest.name(), request)
                .result(PkiArchiveAnswer.class);
        var archive = key.opener().open(answer.sealed(), manifest.name());
        PrivateFile.write(file, archive, "the backup archive", "specify a writable path with --backup");
    }
}
