package dev.kubeone.workflows.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kubeone.model.backup.Backup;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.sealing.age.AgeException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/**
 * Reads a {@link BackupArchive} in one pass. Damage is reported as {@link AgeException} or {@link OperatorException};
 * any other {@link IOException} comes from the source or the sink.
 */
public final class OpenArchive {

    /** The limit for all entries except the snapshot, which are kept in memory. */
    private static final int SMALL_FILES = 128 * 1024 * 1024;

    private final InputStream plain;
    private final TarArchiveInputStream tar;
    private final String place;
    private final Map<String, byte[]> entries = new TreeMap<>();
    private final Backup backup;

    /**
     * Reads up to the snapshot.
     *
     * @param plain the decrypted archive
     * @param place its location, for error messages
     */
    public OpenArchive(InputStream plain, String place) throws IOException {
        this.plain = plain;
        this.place = place;
        this.tar = new TarArchiveInputStream(plain, UTF_8.name());
        long left = SMALL_FILES;
        for (var entry = next(); !entry.getName().equals(BackupArchive.SNAPSHOT); entry = next()) {
            left -= entry.getSize() + entry.getName().length();
            if (left < 0 || !entry.isFile() || ("/" + entry.getName() + "/").contains("/../")) {
                throw notABackup();
            }
            entries.put(entry.getName(), tar.readAllBytes());
        }
        try {
            this.backup = BackupArchive.metadata(entries.getOrDefault(BackupArchive.METADATA, new byte[0]));
        } catch (IOException e) {
            throw new OperatorException(notABackup().failure(), e);
        }
    }

    /**
     * Explains why an archive could not be decrypted.
     *
     * @param ifWrongKey the next action if none of the keys fits
     */
    public static OperatorException explained(AgeException cause, String place, String ifWrongKey) {
        var failure = cause.wrongKey()
                ? new Failure(
                        FailureKind.CREDENTIALS,
                        "decrypt the backup",
                        place,
                        "the archive " + cause.getMessage(),
                        ifWrongKey)
                : damaged(place, String.valueOf(cause.getMessage()));
        return new OperatorException(failure, cause);
    }

    /** @param fault a clause about the archive, such as "is corrupt" */
    public static Failure damaged(String place, String fault) {
        return new Failure(
                FailureKind.REFUSED_BY_GUARD,
                "read the backup",
                place,
                "the archive " + fault,
                "use another copy of it, or another backup: kubeone-client backup list");
    }

    public Backup backup() {
        return backup;
    }

    /** Returns the manifest as YAML. It may contain secrets. */
    public String manifest() {
        return new String(entries.getOrDefault(BackupArchive.MANIFEST, new byte[0]), UTF_8)
                // Release 0.6 stored the values behind these references. A manifest with them is invalid.
                .replaceAll("(?m)^ +(sudoPassword|sshPrivateKeyPassphrase): \"(?!env:|file:).*\n", "")
                // Release 0.6 wrote this for an unset field, which must not decrypt a cluster.
                .replaceFirst("(?m)^  encryptionProviders:\n    enable: false\n(?! {4})", "");
    }

    /** Returns the host's files by absolute path, and the manifest's by their path relative to it. */
    public Map<String, byte[]> files() {
        var files = new TreeMap<String, byte[]>();
        entries.forEach((name, content) -> {
            if (name.startsWith(BackupArchive.FILES + "/")) {
                files.put(name.substring(BackupArchive.FILES.length()), content);
            } else if (name.startsWith(BackupArchive.PROJECT) && !name.contains("//")) {
                files.put(name.substring(BackupArchive.PROJECT.length()), content);
            }
        });
        return Collections.unmodifiableMap(files);
    }

    /** Streams the snapshot, reads the archive to its end, and verifies the snapshot's digest. */
    public void snapshot(OutputStream sink) throws IOException {
        var digested = new DigestedOutput(sink);
        var block = new byte[64 * 1024];
        for (var some = tar.read(block); some >= 0; some = tar.read(block)) {
            digested.write(block, 0, some);
        }
        plain.transferTo(OutputStream.nullOutputStream());
        requireIntact(backup, digested, place);
    }

    /** @throws OperatorException if the snapshot that was written is not that of the backup */
    public static void requireIntact(Backup backup, DigestedOutput digested, String place) {
        var found = digested.sha256();
        if (!found.equals(backup.sha256())) {
            throw new OperatorException(damaged(
                    place, "contains a corrupt snapshot (SHA-256 " + found + ", expected " + backup.sha256() + ")"));
        }
    }

    /** Tar headers are parsed from authenticated data, so an invalid one means that the file is something else. */
    private TarArchiveEntry next() throws IOException {
        TarArchiveEntry entry;
        try {
            entry = tar.getNextEntry();
        } catch (IOException e) {
            if (e.getCause() instanceof IllegalArgumentException) {
                throw new OperatorException(notABackup().failure(), e);
            }
            throw e;
        }
        if (entry == null) {
            throw notABackup();
        }
        return entry;
    }

    private OperatorException notABackup() {
        return new OperatorException(damaged(place, "is not a KubeOne backup"));
    }
}
