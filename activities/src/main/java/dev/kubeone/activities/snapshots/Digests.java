package dev.kubeone.activities.snapshots;

import dev.kubeone.model.digest.Sha256;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.steps.snapshots.Snapshot;
import dev.kubeone.steps.snapshots.SnapshotStore.Content;
import java.io.IOException;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.util.HexFormat;

/** Verifies snapshot contents against their recorded digests. */
final class Digests {
    private Digests() {}

    /** @throws OperatorException if the content does not match the snapshot's digest */
    static void require(Snapshot snapshot, Content content, String where) throws IOException {
        var found = of(content);
        if (!found.equals(snapshot.sha256())) {
            throw new OperatorException(
                    FailureKind.RUNTIME,
                    "verify the stored snapshot",
                    where,
                    "its digest is " + found + ", expected " + snapshot.sha256() + " from " + snapshot.member(),
                    "check the disk and the network between the worker and the host, then retry");
        }
    }

    private static String of(Content content) throws IOException {
        var digest = Sha256.create();
        try (var sink = new DigestOutputStream(OutputStream.nullOutputStream(), digest)) {
            content.writeTo(sink);
        }
        return HexFormat.of().formatHex(digest.digest());
    }
}
