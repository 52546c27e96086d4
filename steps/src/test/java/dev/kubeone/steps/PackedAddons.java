package dev.kubeone.steps;

import dev.kubeone.model.messages.FileBundle;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/** Packs an addons directory the way the client sends it. */
public final class PackedAddons {
    private PackedAddons() {}

    /** @param texts file contents by path relative to the addons directory */
    public static FileBundle of(Map<String, String> texts) {
        var bytes = new ByteArrayOutputStream();
        try (var tar = new TarArchiveOutputStream(new GZIPOutputStream(bytes), "UTF-8")) {
            for (var file : new TreeMap<>(texts).entrySet()) {
                var content = file.getValue().getBytes(StandardCharsets.UTF_8);
                var entry = new TarArchiveEntry(file.getKey());
                entry.setSize(content.length);
                tar.putArchiveEntry(entry);
                tar.write(content);
                tar.closeArchiveEntry();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("pack addons in memory", e);
        }
        return FileBundle.ofAddons(
                "digest-" + texts.hashCode(), Base64.getEncoder().encodeToString(bytes.toByteArray()));
    }
}
