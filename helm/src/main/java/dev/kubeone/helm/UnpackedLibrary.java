package dev.kubeone.helm;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Deletes the extracted native Helm library, a 94 MB file in a per-process directory. The library deletes it only on a
 * normal exit, so a killed process would leave it behind.
 */
final class UnpackedLibrary {
    private static final System.Logger LOG = System.getLogger(UnpackedLibrary.class.getName());
    private static final Path MAPPED = Path.of("/proc/self/maps");

    /** Excludes JARs with the same name, which are mapped if a class data archive is used. */
    private static final Pattern UNPACKED = Pattern.compile(".*/helm-java[^/]*/[^/]+[.]so");

    private UnpackedLibrary() {}

    /** @param maps the lines of /proc/self/maps */
    static List<Path> unpacked(Stream<String> maps) {
        return maps.filter(line -> line.indexOf('/') >= 0)
                .map(line -> line.substring(line.indexOf('/')))
                .filter(file -> file.startsWith(System.getProperty("java.io.tmpdir") + "/")
                        && UNPACKED.matcher(file).matches())
                .distinct()
                .map(Path::of)
                .toList();
    }

    /** On Linux, a mapped file remains usable after deletion. Does nothing on other platforms. */
    static void remove() {
        if (!Files.isReadable(MAPPED)) {
            return;
        }
        try (var lines = Files.lines(MAPPED)) {
            for (var file : unpacked(lines)) {
                Files.deleteIfExists(file);
                Files.deleteIfExists(file.getParent());
            }
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Could not delete the extracted Helm library; it remains in the temporary directory until the process exits",
                    e);
        }
    }
}
