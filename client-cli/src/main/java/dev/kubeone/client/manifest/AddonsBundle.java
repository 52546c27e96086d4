package dev.kubeone.client.manifest;

import dev.kubeone.catalog.objects.BadManifestException;
import dev.kubeone.catalog.objects.Images;
import dev.kubeone.catalog.objects.KubeObject;
import dev.kubeone.catalog.objects.Manifests;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.FileBundle;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Collection;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.zip.Deflater;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorOutputStream;
import org.apache.commons.compress.compressors.gzip.GzipParameters;
import org.jspecify.annotations.Nullable;

/**
 * Packs the addons directory into a reproducible gzipped POSIX tar without timestamps or owners. The digest covers only
 * file names and contents, so it does not depend on the archive format.
 */
final class AddonsBundle {
    // Limits how much is read before packing, in case the directory contains a container image by mistake.
    private static final long LARGEST_UNPACKED = 32_000_000;
    private static final int MOST_FILES = 2_000;
    private static final int READABLE = 0644;

    private AddonsBundle() {}

    static FileBundle pack(Path folder) {
        if (!Files.isDirectory(folder)) {
            throw failure(folder, "no such directory", "correct addons.path in the manifest", null);
        }
        try {
            var files = contents(folder);
            var archive = archive(files);
            return FileBundle.ofAddons(digest(files), Base64.getEncoder().encodeToString(archive));
        } catch (IOException cause) {
            throw failure(folder, String.valueOf(cause), "make the directory readable", cause);
        }
    }

    /** Packs a chart directory in Helm's layout, with all files under one top-level directory. */
    static byte[] chart(Path folder) {
        try {
            var files = new LinkedHashMap<String, byte[]>();
            contents(folder).forEach((name, content) -> files.put("chart/" + name, content));
            return archive(files);
        } catch (IOException cause) {
            throw failure(folder, String.valueOf(cause), "make the chart directory readable", cause);
        }
    }

    /** Returns the names of the subdirectories that contain manifests. Each is an addon. */
    static Set<String> folders(Path folder) {
        return textsByName(folder).keySet().stream()
                .filter(AddonsBundle::isManifest)
                .filter(name -> name.chars().filter(each -> each == '/').count() == 1)
                .map(name -> name.substring(0, name.indexOf('/')))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the given names that occur in at least one packed manifest. */
    static List<String> named(Path folder, Collection<String> names) {
        var texts = textsByName(folder);
        texts.keySet().removeIf(name -> !isManifest(name));
        return names.stream()
                .filter(name -> texts.values().stream().anyMatch(text -> text.contains(name)))
                .toList();
    }

    /**
     * Returns the images referenced by the packed manifests, including duplicates.
     *
     * @param registry the registry override, or ""
     */
    static List<String> images(Path folder, String registry) {
        return textsByName(folder).entrySet().stream()
                .filter(file -> isManifest(file.getKey()))
                .flatMap(file -> isTemplate(file.getValue())
                        ? TemplateText.images(file.getValue(), registry)
                        : Images.of(parse(folder, file.getKey(), file.getValue())).stream()
                                .map(image -> TemplateText.written(image, registry)))
                .toList();
    }

    /** Returns the names of packed files that contain a Kubernetes Secret, including files that are never applied. */
    static List<String> secrets(Path folder) {
        return textsByName(folder).entrySet().stream()
                .filter(file -> holdsSecret(folder, file.getKey(), file.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static boolean holdsSecret(Path folder, String name, String text) {
        if (isTemplate(text)) {
            return TemplateText.holdsSecret(text);
        }
        try {
            return parse(folder, name, text).stream()
                    .anyMatch(object -> object.kind().equals("Secret"));
        } catch (OperatorException e) {
            if (isManifest(name)) {
                throw e;
            }
            return false; // not a manifest, such as a README or an image
        }
    }

    // The worker applies only these files. Other files are packed but not applied.
    private static boolean isManifest(String name) {
        return name.endsWith(".yaml") || name.endsWith(".yml") || name.endsWith(".json");
    }

    // Only the worker can render templates. Plain manifests can also contain braces.
    private static boolean isTemplate(String text) {
        if (!text.contains("{{")) {
            return false;
        }
        try {
            Manifests.parse(text);
            return false;
        } catch (BadManifestException template) {
            return true;
        }
    }

    private static List<KubeObject> parse(Path folder, String name, String text) {
        try {
            return Manifests.parse(text);
        } catch (BadManifestException cause) {
            throw failure(folder.resolve(name), cause.getMessage(), "fix the file", cause);
        }
    }

    private static Map<String, String> textsByName(Path folder) {
        try {
            var texts = new LinkedHashMap<String, String>();
            for (var file : files(folder)) {
                texts.put(name(folder, file), new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
            }
            return texts;
        } catch (IOException cause) {
            throw failure(folder, String.valueOf(cause), "make the directory readable", cause);
        }
    }

    private static Map<String, byte[]> contents(Path folder) throws IOException {
        var contents = new LinkedHashMap<String, byte[]>();
        var total = 0L;
        for (var file : files(folder)) {
            total += Files.size(file);
            if (total > LARGEST_UNPACKED) {
                throw tooLarge(folder, "the directory is larger than " + LARGEST_UNPACKED / 1_000_000 + " MB");
            }
            contents.put(name(folder, file), Files.readAllBytes(file));
        }
        return contents;
    }

    // Skip hidden files, which belong to editors or version control.
    private static List<Path> files(Path folder) throws IOException {
        try (var walk = Files.walk(folder, 16, FileVisitOption.FOLLOW_LINKS)) {
            var found = walk.filter(Files::isRegularFile)
                    .filter(file -> !hidden(folder.relativize(file)))
                    .sorted(Comparator.comparing(file -> name(folder, file)))
                    .limit(MOST_FILES + 1L)
                    .toList();
            if (found.size() > MOST_FILES) {
                throw tooLarge(folder, "the directory contains more than " + MOST_FILES + " files");
            }
            return found;
        }
    }

    private static boolean hidden(Path relative) {
        for (var part : relative) {
            if (part.toString().startsWith(".")) {
                return true;
            }
        }
        return false;
    }

    private static String name(Path folder, Path file) {
        return folder.relativize(file).toString().replace('\\', '/');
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
        var sha256 = sha256();
        files.forEach((name, content) -> {
            sha256.update((name + '\0' + content.length + '\0').getBytes(StandardCharsets.UTF_8));
            sha256.update(content);
        });
        return HexFormat.of().formatHex(sha256.digest());
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException cause) {
            throw new IllegalStateException("SHA-256 is unavailable", cause);
        }
    }

    private static OperatorException tooLarge(Path folder, String why) {
        return failure(folder, why, "move images and charts elsewhere; addons should contain only manifests", null);
    }

    private static OperatorException failure(Path folder, String why, String next, @Nullable Throwable cause) {
        return new OperatorException(
                new Failure(FailureKind.MANIFEST, "pack the addons", folder.toString(), why, next), cause);
    }
}
