package dev.kubeone.client.backup;

import dev.kubeone.model.backup.Backup;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.sealing.age.AgeException;
import dev.kubeone.sealing.age.AgeHeader;
import dev.kubeone.sealing.age.AgeInput;
import dev.kubeone.workflows.backup.OpenArchive;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A backup archive on this machine. Reading it requires neither a server nor a worker. Every method throws {@link
 * OperatorException} if the file is unreadable or damaged, or if the key is wrong.
 */
public record ArchiveFile(Path path, BackupKeyFile key) {

    /** Reads the metadata from the start of the archive. */
    public Backup backup() {
        return read(file -> open(file).backup());
    }

    /** Reads the manifest from the start of the archive. It may contain secrets. */
    public String manifest() {
        return read(file -> open(file).manifest());
    }

    /** Reads the files from the start of the archive. See {@link OpenArchive#files}. */
    Map<String, byte[]> files() {
        return read(file -> open(file).files());
    }

    /** Reads the whole archive and verifies it. */
    public Backup check() {
        return read(file -> {
            var archive = open(file);
            archive.snapshot(OutputStream.nullOutputStream());
            return archive.backup();
        });
    }

    List<String> ownRecipients() {
        return key.recipients();
    }

    byte[] fileKey() {
        return read(file -> AgeHeader.read(file).fileKey(key.keys()));
    }

    void copyTo(OutputStream sink) {
        read(file -> file.transferTo(sink));
    }

    private OpenArchive open(InputStream file) throws IOException {
        return new OpenArchive(AgeInput.open(file, key.keys()), path.toString());
    }

    private <T> T read(Reader<T> reader) {
        BackupFileKind.requireArchive(path);
        try (var file = new BufferedInputStream(Files.newInputStream(path))) {
            return reader.read(file);
        } catch (AgeException e) {
            throw OpenArchive.explained(
                    e, path.toString(), "set --key to the key of this backup; " + key.path() + " was tried");
        } catch (IOException e) {
            throw BackupFileKind.unreadable(path, e);
        }
    }

    private interface Reader<T> {
        T read(InputStream file) throws IOException;
    }
}
