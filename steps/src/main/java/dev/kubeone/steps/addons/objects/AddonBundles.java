package dev.kubeone.steps.addons.objects;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.messages.FileBundle;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/** Unpacks the addons sent by a client as a gzipped tar archive of regular files. */
final class AddonBundles {
    private static final List<String> MANIFESTS = List.of(".yaml", ".yml", ".json");
    private static final int MAX_FILE = 32_000_000;
    private static final int MAX_TOTAL = 64_000_000;

    private AddonBundles() {}

    /** Returns the content of each manifest by path. */
    static Map<String, String> unpack(FileBundle bundle) {
        if (bundle == null || bundle.sha256().isEmpty()) {
            return Map.of();
        }
        try (var in = new GZIPInputStream(new ByteArrayInputStream(bundle.bytes()))) {
            return files(unzipped(in));
        } catch (IOException e) {
            throw FailureKind.MANIFEST.error(
                    "unpack the addons", "", "the bundle is corrupt", "start the run again", e);
        }
    }

    /** Limits the whole archive, because a per-entry limit would not catch an oversized entry name. */
    private static byte[] unzipped(InputStream in) throws IOException {
        var archive = in.readNBytes(MAX_TOTAL + 1);
        if (archive.length > MAX_TOTAL) {
            throw new IOException("the archive is larger than " + MAX_TOTAL + " bytes");
        }
        return archive;
    }

    private static Map<String, String> files(byte[] archive) throws IOException {
        var files = new TreeMap<String, String>();
        try (var tar = new TarArchiveInputStream(new ByteArrayInputStream(archive), "UTF-8")) {
            for (var entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                requireGood(entry);
                if (isManifest(entry)) {
                    var name = entry.getName();
                    files.put(
                            name.startsWith("./") ? name.substring(2) : name,
                            new String(tar.readAllBytes(), StandardCharsets.UTF_8));
                }
            }
        }
        return files;
    }

    private static void requireGood(TarArchiveEntry entry) throws IOException {
        if (entry.getSize() > MAX_FILE) {
            throw new IOException("an entry is larger than " + MAX_FILE + " bytes");
        }
        if (entry.getName().startsWith("/")
                || List.of(entry.getName().split("/")).contains("..")) {
            throw new IOException("an entry has a path outside the archive");
        }
    }

    private static boolean isManifest(TarArchiveEntry entry) {
        return entry.isFile() && MANIFESTS.stream().anyMatch(entry.getName().toLowerCase(Locale.ROOT)::endsWith);
    }
}
