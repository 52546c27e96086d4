package dev.kubeone.client.command;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.sealing.age.AgeKey;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The flag that sets the public keys for which a cluster's backups are encrypted. */
final class RecipientsOption {

    @Option(
            names = "--recipient",
            paramLabel = "KEY",
            description = "Public age key (age1...) for this and all later backups. Can be repeated, and replaces the "
                    + "earlier keys.")
    private List<String> recipients = new ArrayList<>();

    /** The error does not show the value, which may be a private key. */
    List<String> checked() {
        if (!recipients.stream().allMatch(AgeKey::isRecipient)) {
            throw FailureKind.USAGE.error(
                    "read --recipient",
                    "",
                    "the value is not a valid age public key",
                    "pass the output of: age-keygen -y KEY_FILE");
        }
        return recipients.stream().distinct().toList();
    }
}
