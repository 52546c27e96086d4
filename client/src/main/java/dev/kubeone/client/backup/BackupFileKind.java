package dev.kubeone.client.backup;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.FileFault;
import dev.kubeone.model.failure.OperatorException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** What a file that is offered as a backup is, going by its first bytes. */
enum BackupFileKind {
    ARCHIVE(0, "age-encryption.org/", "", ""),
    /** The magic number of a bbolt database. */
    ETCD(16, "\u00ed\u00da\u000c\u00ed", "an etcd snapshot", "to restore it, run: kubeone-client restore --file FILE"),
    GZIP(0, "\u001f\u008b", "compressed with gzip", "decompress it, and pass the snapshot or archive in it"),
    ZSTD(0, "(\u00b5/\u00fd", "compressed with zstd", "decompress it, and pass the snapshot or archive in it"),
    ZIP(0, "PK\u0003\u0004", "a ZIP archive", "extract it, and pass the snapshot or archive in it"),
    TAR(257, "ustar", "an unencrypted tar archive", "extract it, and pass the etcd snapshot in it to restore --file"),
    OTHER(
            0,
            "",
            "neither a backup archive nor an etcd snapshot",
            "pass a file from kubeone-client backup download or etcdctl snapshot save");

    private static final int INSPECTED = 512;

    private final int offset;
    private final String magic;
    private final String description;
    private final String next;

    BackupFileKind(int offset, String magic, String description, String next) {
        this.offset = offset;
        this.magic = magic;
        this.description = description;
        this.next = next;
    }

    /** @throws OperatorException if the file is unreadable */
    static BackupFileKind of(Path path) {
        try (var file = Files.newInputStream(path)) {
            var start = new String(file.readNBytes(INSPECTED), StandardCharsets.ISO_8859_1);
            // The reader of archives reports a file that is empty or ends within the magic text.
            return ARCHIVE.magic.startsWith(start)
                    ? ARCHIVE
                    : Stream.of(values())
                            .filter(kind -> start.startsWith(kind.magic, kind.offset))
                            .findFirst()
                            .orElse(OTHER);
        } catch (IOException e) {
            throw unreadable(path, e);
        }
    }

    /** @throws OperatorException if the file is unreadable, or is something else */
    static void requireArchive(Path path) {
        var kind = of(path);
        if (kind != ARCHIVE) {
            throw FailureKind.REFUSED_BY_GUARD.error(
                    "read the backup", path.toString(), "the file is " + kind.description, kind.next);
        }
    }

    static OperatorException unreadable(Path path, IOException cause) {
        return FailureKind.USAGE.error(
                "read the backup", path.toString(), FileFault.why(cause), "specify a readable file", cause);
    }
}
