package dev.kubeone.lab;

import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.messages.NamedFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/** Packs an addons directory the way the client does. */
final class PackedAddons {
    private PackedAddons() {}

    static FileBundle of(Path folder) {
        var bytes = new ByteArrayOutputStream();
        try (var tar = new TarArchiveOutputStream(new GZIPOutputStream(bytes));
                var files = Files.list(folder)) {
            for (var file : files.sorted().toList()) {
                var content = Files.readAllBytes(file);
                var entry = new TarArchiveEntry(file.getFileName().toString());
                entry.setSize(content.length);
                tar.putArchiveEntry(entry);
                tar.write(content);
                tar.closeArchiveEntry();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("packing " + folder, e);
        }
        var archive = Base64.getEncoder().encodeToString(bytes.toByteArray());
        return FileBundle.ofAddons(NamedFiles.digest(archive), archive);
    }
}
