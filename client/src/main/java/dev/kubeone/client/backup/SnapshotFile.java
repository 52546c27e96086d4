package dev.kubeone.client.backup;

import dev.kubeone.model.backup.Backup;
import dev.kubeone.model.digest.Sha256;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Optional;

/** A file from {@code etcdctl snapshot save}: etcd's database, followed by its SHA-256 digest. */
public final class SnapshotFile {
    private static final int DIGEST = 32;
    private static final int SECTOR = 512;

    private final Path path;
    private final String sha256;

    private SnapshotFile(Path path, String sha256) {
        this.path = path;
        this.sha256 = sha256;
    }

    /**
     * Returns empty if the file is not from etcd.
     *
     * @throws OperatorException if it is unreadable, or its digest is missing or wrong
     */
    public static Optional<SnapshotFile> verified(Path path) {
        try {
            return BackupFileKind.of(path) == BackupFileKind.ETCD
                    ? Optional.of(new SnapshotFile(path, verify(path)))
                    : Optional.empty();
        } catch (IOException e) {
            throw BackupFileKind.unreadable(path, e);
        }
    }

    /** Returns the digest of the whole file. */
    private static String verify(Path path) throws IOException {
        var size = Files.size(path);
        if (size % SECTOR != DIGEST) {
            throw damaged(path, "the file has no checksum: it is truncated, or is a copy of member/snap/db");
        }
        var ofDatabase = Sha256.create();
        var ofFile = Sha256.create();
        try (var file = new DigestInputStream(new DigestInputStream(Files.newInputStream(path), ofFile), ofDatabase)) {
            for (var left = size - DIGEST; left > 0; left -= 1 << 20) {
                file.readNBytes((int) Math.min(left, 1 << 20));
            }
            file.on(false);
            if (!MessageDigest.isEqual(file.readAllBytes(), ofDatabase.digest())) {
                throw damaged(path, "the snapshot is corrupt: its checksum does not match");
            }
        }
        return HexFormat.of().formatHex(ofFile.digest());
    }

    /** The name that it has in the worker's store. */
    public String name() {
        return Backup.nameOfImported(sha256);
    }

    String sha256() {
        return sha256;
    }

    void copyTo(OutputStream sink) throws IOException {
        Files.copy(path, sink);
    }

    Path path() {
        return path;
    }

    private static OperatorException damaged(Path path, String why) {
        return FailureKind.REFUSED_BY_GUARD.error(
                "read the etcd snapshot", path.toString(), why, "use a complete file from etcdctl snapshot save");
    }
}
