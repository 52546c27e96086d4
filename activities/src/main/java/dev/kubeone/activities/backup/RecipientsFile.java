package dev.kubeone.activities.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kubeone.activities.snapshots.ArchiveFiles;
import dev.kubeone.sealing.WorkerKey;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The public keys for which the backups of a cluster without a record are encrypted, one per line.
 * The first line is a MAC, so that write
 * access to the store is not enough to add a recipient.
 */
record RecipientsFile(ArchiveFiles files, WorkerKey key) {

    private static final Logger LOG = LoggerFactory.getLogger(RecipientsFile.class);
    private static final String NAME = "recipients.txt";
    private static final int LARGEST = 64 * 1024;

    /** Returns an empty list unless a worker with this key wrote the file. One of a previous key is written again. */
    List<String> read(String cluster) {
        var lines = files.read(cluster, NAME, file -> new String(file.readNBytes(LARGEST), UTF_8))
                .orElse("")
                .lines()
                .toList();
        if (lines.isEmpty()) {
            return List.of();
        }
        var recipients = lines.subList(1, lines.size());
        var found = lines.get(0).getBytes(UTF_8);
        var macs = macs(cluster, recipients);
        if (macs.stream().noneMatch(mac -> MessageDigest.isEqual(mac.getBytes(UTF_8), found))) {
            LOG.warn("ignoring {}: it was modified, or written with another worker key", files.place(cluster, NAME));
            return List.of();
        }
        if (!macs.get(0).equals(lines.get(0))) {
            write(cluster, recipients);
        }
        return recipients;
    }

    void write(String cluster, List<String> recipients) {
        if (recipients.isEmpty()) {
            files.delete(cluster, NAME);
            return;
        }
        var text = macs(cluster, recipients).get(0) + "\n" + String.join("\n", recipients) + "\n";
        files.write(cluster, NAME, file -> file.write(text.getBytes(UTF_8)));
    }

    private List<String> macs(String cluster, List<String> recipients) {
        return key.derived("recipients\n" + cluster + "\n" + String.join("\n", recipients)).stream()
                .map(mac -> "# " + HexFormat.of().formatHex(mac))
                .toList();
    }
}
