package dev.kubeone.steps.restore;

import dev.kubeone.model.pki.Credential;
import dev.kubeone.steps.snapshots.BackupContents;
import dev.kubeone.steps.snapshots.SnapshotObjects;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The public facts that identify a cluster at one time. Each changes in another event, and is empty if it is unknown.
 *
 * @param uids of the namespace kube-system
 * @param cas the cluster CAs in base64, the one that signs first
 * @param tokenKeys the public service account keys in base64
 * @param encryptionKeys digests
 */
public record Identity(List<String> uids, List<String> cas, List<String> tokenKeys, List<String> encryptionKeys) {
    private static final Pattern PEM = Pattern.compile("-----BEGIN [A-Z ]+-----([^-]+)-----END");

    public Identity {
        uids = uids.stream().filter(uid -> !uid.isEmpty()).distinct().toList();
    }

    static Identity of(BackupContents contents, Optional<SnapshotObjects> objects) {
        var files = new ArchivedFiles(contents);
        return new Identity(
                List.of(objects.map(SnapshotObjects::clusterUid)
                        .orElse(contents.backup().clusterUid())),
                blocks(
                        contents.backup().full()
                                ? files.text("ca.crt")
                                : objects.map(SnapshotObjects::cas).orElse("")),
                blocks(files.text("sa.pub")),
                files.encryption().stream()
                        .flatMap(file -> file.keys().values().stream())
                        .toList());
    }

    static List<String> blocks(String pem) {
        return PEM.matcher(pem)
                .results()
                .map(block -> block.group(1).replaceAll("\\s", ""))
                .toList();
    }

    boolean known() {
        return !uids.isEmpty() || !cas.isEmpty();
    }

    /** A reinstalled cluster shares nothing with its predecessor. */
    boolean sameCluster(Identity other) {
        return !Collections.disjoint(uids, other.uids)
                || !Collections.disjoint(cas, other.cas)
                || !Collections.disjoint(tokenKeys, other.tokenKeys);
    }

    List<String> accepted(Credential credential) {
        return switch (credential) {
            case CA -> cas;
            case SERVICE_ACCOUNT_KEY -> tokenKeys;
            case ENCRYPTION_KEY -> encryptionKeys;
        };
    }
}
