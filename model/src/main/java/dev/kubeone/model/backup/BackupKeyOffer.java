package dev.kubeone.model.backup;

import java.util.List;

/**
 * The option with which every run offers the requester's key for backups. It is used only if the cluster has none.
 *
 * @param offeredRecipients age public keys
 */
public record BackupKeyOffer(List<String> offeredRecipients) {

    public BackupKeyOffer {
        offeredRecipients = List.copyOf(offeredRecipients);
    }
}
