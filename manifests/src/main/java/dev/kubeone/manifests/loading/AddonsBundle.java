package dev.kubeone.manifests.loading;

import dev.kubeone.catalog.objects.BadManifestException;
import dev.kubeone.catalog.objects.Manifests;
import dev.kubeone.model.digest.Sha256;
import dev.kubeone.model.messages.FileBundle;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.zip.Deflater;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorOutputStream;
import org.apache.commons.compress.compressors.gzip.GzipParameters;

/**
 * Packs the addons directory into a reproducible gzipped POSIX tar without timestamps or owners. The digest covers only
 * file names and contents, so it does not depend on the archive format.
 */
final class AddonsBundle {
    private static final int READABLE = 0644;

    private AddonsBundle() {}

    static FileBundle pack(Path directory) {
        if (!Files.isDirectory(directory)) {
            throw AddonFiles.failure(directory, "no such directory", "correct addons.path in the manifest", null);
        }
        try {
            var files = new TreeMap<String, byte[]>();
            AddonFiles.texts(directory).forEach((name, text) -> files.put(name, text.getBytes(StandardCharsets.UTF_8)));
            var archive = archive(files);
            return FileBundle.ofAddons(digest(files), Base64.getEncoder().encodeToString(archive));
        } catch (IOException cause) {
            throw AddonFiles.failure(directory, String.valueOf(cause), "make the directory readable", cause);
        }
    }

    /** Packs a chart directory in Helm's layout, with all files under one top-level directory. */
    static byte[] chart(Path directory) {
        try {
            return archive(ChartFiles.contents(directory));
        } catch (IOException cause) {
            throw AddonFiles.failure(directory, String.valueOf(cause), "make the chart directory readable", cause);
        }
    }

    /** Returns the names of the subdirectories that contain manifests. Each is an addon. */
    static Set<String> directories(Path directory) {
        return AddonFiles.texts(directory).keySet().stream()
                .filter(name -> name.contains("/"))
                .map(name -> name.substring(0, name.indexOf('/')))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the given names that occur in at least one packed manifest. */
    static List<String> named(Path directory, Collection<String> names) {
        var texts = AddonFiles.texts(directory);
        return names.stream()
                .filter(name -> texts.values().stream().anyMatch(text -> text.contains(name)))
                .toList();
    }

    /** @throws dev.kubeone.model.failure.OperatorException for the first invalid file that is not a template */
    static void requireValid(Path directory) {
        AddonFiles.texts(directory).forEach((name, text) -> {
            try {
                // Only the worker can render templates.
                if (!text.contains("{{")) {
                    Manifests.parse(text);
                }
            } catch (BadManifestException cause) {
                throw AddonFiles.failure(directory.resolve(name), cause.getMessage(), "fix the file", cause);
            }
        });
    }

    private static byte[] archive(Map<String, byte[]> files) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var tar = new TarArchiveOutputStream(new GzipCompressorOutputStream(bytes, strong()), "UTF-8")) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
            tar.setAddPaxHeadersForNonAsciiNames(true);
            for (var file : files.entrySet()) {
                tar.putArchiveEntry(entry(file.getKey(), file.getValue().length));
                tar.write(file.getValue());
                tar.closeArchiveEntry();
            }
        }
        return bytes.toByteArray();
    }

    private static TarArchiveEntry entry(String name, int size) {
        var entry = new TarArchiveEntry(name);
        entry.setSize(size);
        entry.setMode(READABLE);
        entry.setModTime(0L);
        entry.setIds(0, 0);
        entry.setNames("", "");
        return entry;
    }

    // The header omits the timestamp, file name and operating system.
    private static GzipParameters strong() {
        var parameters = new GzipParameters();
        parameters.setCompressionLevel(Deflater.BEST_COMPRESSION);
        return parameters;
    }

    private static String digest(Map<String, byte[]> files) {
        var sha256 = Sha256.create();
        files.forEach((name, content) -> {
            sha256.update((name + '\0' + content.length + '\0').getBytes(StandardCharsets.UTF_8));
            sha256.update(content);
        });
        return HexFormat.of().formatHex(sha256.digest());
    }
}
