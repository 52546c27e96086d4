package dev.kubeone.activities.kubernetes;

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

/** Packs files as a client does. */
public final class Archives {
    private Archives() {}

    /** Returns a local chart in the form that is sent to the worker. */
    public static String chart(Map<String, String> files) {
        var all = new TreeMap<>(Map.of("demo/Chart.yaml", "apiVersion: v2\nname: demo\nversion: 1.0.0\n"));
        files.forEach((path, text) -> all.put("demo/" + path, "---\n" + text));
        return "data:application/gzip;base64," + Base64.getEncoder().encodeToString(of(all));
    }

    /** Returns a reproducible gzipped tar archive. */
    static byte[] of(Map<String, String> files) {
        var bytes = new ByteArrayOutputStream();
        try (var tar = new TarArchiveOutputStream(new GZIPOutputStream(bytes))) {
            for (var file : new TreeMap<>(files).entrySet()) {
                var content = file.getValue().getBytes(StandardCharsets.UTF_8);
                var entry = new TarArchiveEntry(file.getKey());
                entry.setSize(content.length);
                entry.setModTime(0);
                tar.putArchiveEntry(entry);
                tar.write(content);
                tar.closeArchiveEntry();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }
}
