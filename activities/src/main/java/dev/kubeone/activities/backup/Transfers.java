package dev.kubeone.activities.backup;

import dev.kubeone.model.backup.Backup;
import dev.kubeone.model.backup.BackupAnswer;
import dev.kubeone.model.backup.BackupRequest;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.sealing.SealingException;
import dev.kubeone.sealing.WorkerKey;
import dev.kubeone.sealing.age.AgeInput;
import dev.kubeone.sealing.age.AgeOutput;
import dev.kubeone.steps.backup.MemberSnapshots;
import dev.kubeone.steps.etcd.EtcdMember;
import dev.kubeone.steps.snapshots.BackupStore;
import dev.kubeone.workflows.backup.DigestedOutput;
import dev.kubeone.workflows.backup.Mailbox;
import dev.kubeone.workflows.backup.Receiver;
import dev.kubeone.workflows.backup.Sender;
import java.io.IOException;
import java.util.List;

/** The worker's side of the requests that exchange a file with the client. Nothing is sent unencrypted. */
record Transfers(EncryptedBackups store, Mailbox mailbox) {

    BackupAnswer download(Backup backup) {
        var sender = new Sender(mailbox);
        var digested = new DigestedOutput(sender);
        store.send(backup, digested);
        sender.finish();
        return new BackupAnswer(List.of(backup), List.of(), "", digested.sha256());
    }

    BackupAnswer snapshot(MemberSnapshots members, List<HostConfig> controlPlanes, List<String> recipients) {
        return members.use(controlPlanes, snapshot -> {
            try {
                sendEncrypted(recipients, snapshot::writeTo);
            } catch (RuntimeException e) {
                // The client has received a part of this file, so another member cannot take over.
                throw EtcdMember.hostsFault(e) ? interrupted(e) : e;
            }
            var file = snapshot.file();
            return new BackupAnswer(
                    List.of(),
                    List.of(),
                    file.keys() + " keys at revision " + file.revision() + " from "
                            + snapshot.host().displayName(),
                    file.sha256());
        });
    }

    /** @param recipients are added to the cluster's; empty if the worker knows some */
    Backup receive(BackupRequest request, List<String> recipients, WorkerKey key) {
        var backup = store.receive(request.cluster(), request.name(), new Receiver(mailbox), fileKey(request, key));
        if (!recipients.isEmpty()) {
            store.setRecipients(backup.cluster(), recipients);
        }
        return backup;
    }

    Backup receiveSnapshot(BackupRequest request, SnapshotImport into, WorkerKey key) {
        var fileKey = fileKey(request, key);
        return into.run(
                Backup.ofSnapshot(request.cluster(), Backup.nameOfImported(request.name()), "import")
                        .sha256(request.name())
                        .build(),
                sink -> new AgeInput(new Receiver(mailbox), fileKey).transferTo(sink));
    }

    private static byte[] fileKey(BackupRequest request, WorkerKey key) {
        try {
            return key.open(request.sealedFileKey(), BackupRequest.FILE_KEY);
        } catch (SealingException e) {
            throw FailureKind.CREDENTIALS.error(
                    "import the backup",
                    request.cluster(),
                    String.valueOf(e.getMessage()),
                    "check that KUBEONE_WORKER_KEY is the public key of this worker",
                    e);
        }
    }

    private void sendEncrypted(List<String> recipients, BackupStore.Content content) {
        var sender = new Sender(mailbox);
        try {
            var encrypted = new AgeOutput(sender, recipients);
            content.writeTo(encrypted);
            encrypted.finish();
        } catch (IOException e) {
            throw interrupted(e);
        }
        sender.finish();
    }

    private static OperatorException interrupted(Exception cause) {
        return FailureKind.RUNTIME.error(
                "transfer the snapshot", "", String.valueOf(cause.getMessage()), "run the command again", cause);
    }
}
