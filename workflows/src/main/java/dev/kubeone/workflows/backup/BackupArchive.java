package dev.kubeone.workflows.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.kubeone.model.backup.Backup;
import dev.kubeone.model.stored.StoredJson;
import dev.kubeone.sealing.age.AgeOutput;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/**
 * Writes a backup as a tar file encrypted with age. The entries are the metadata, the manifest, the files of the host and of the manifest, and
 * last the snapshot, so that everything else can be read without it.
 */
public final class BackupArchive {

    public static final String EXTENSION = ".tar.age";

    static final String METADATA = "backup.json";
    static final String MANIFEST = "kubeone.yaml";
    static final String FILES = "files";
    static final String PROJECT = "project/";
    static final String SNAPSHOT = "snapshot.db";

    private static final int OWNER_ONLY = 0600;
    private static final JsonMapper JSON = JsonMapper.builder()
            .addModule(new StoredJson())
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(SerializationFeature.INDENT_OUTPUT)
            .build();

    private final Backup backup;
    private final TarArchiveOutputStream tar;
    private final AgeOutput encrypted;

    /** Starts an archive in {@code file}. Call {@link #begin}, write the snapshot, and call {@link #finish}. */
    public BackupArchive(Backup backup, List<String> recipients, OutputStream file) throws IOException {
        this.backup = backup;
        this.encrypted = new AgeOutput(file, recipients);
        this.tar = new TarArchiveOutputStream(encrypted, UTF_8.name());
        tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
        tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
    }

    /**
     * Writes everything but the snapshot, and returns the stream for it.
     *
     * @param files contents by absolute host path, or by their path relative to the manifest
     */
    public OutputStream begin(String manifest, Map<String, byte[]> files) throws IOException {
        add(METADATA, json(backup));
        add(MANIFEST, manifest.getBytes(UTF_8));
        for (var file : new TreeMap<>(files).entrySet()) {
            add((file.getKey().startsWith("/") ? FILES : PROJECT) + file.getKey(), file.getValue());
        }
        start(SNAPSHOT, backup.bytes());
        return tar;
    }

    public void finish() throws IOException {
        tar.closeArchiveEntry();
        tar.finish();
        encrypted.finish();
    }

    public static byte[] json(Backup backup) throws IOException {
        return JSON.writeValueAsBytes(backup);
    }

    /** @throws IOException if the text is not the metadata of a backup */
    public static Backup metadata(byte[] json) throws IOException {
        var backup = JSON.readValue(json, Backup.class);
        if (backup == null
                || backup.kind() == null
                || !valid(backup.cluster())
                || !valid(backup.name())
                || !valid(backup.sha256())) {
            throw new IOException("it is not the metadata of a backup");
        }
        return backup;
    }

    private static boolean valid(String name) {
        return name != null && name.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,252}");
    }

    private void add(String name, byte[] content) throws IOException {
        start(name, content.length);
        tar.write(content);
        tar.closeArchiveEntry();
    }

    private void start(String name, long bytes) throws IOException {
        var entry = new TarArchiveEntry(name);
        entry.setMode(OWNER_ONLY);
        entry.setModTime(backup.takenAtMs() / 1000 * 1000);
        entry.setSize(bytes);
        tar.putArchiveEntry(entry);
    }
}
