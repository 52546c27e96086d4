package dev.kubeone.client.support;

import dev.kubeone.client.console.PrivateFile;
import dev.kubeone.model.support.SupportFiles;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Writes a support bundle as a ZIP archive that only its owner can read. */
public final class BundleArchive {
    private BundleArchive() {}

    /** @param collect called only if the file can be created */
    public static SupportFiles write(Path file, Supplier<SupportFiles> collect) {
        return PrivateFile.stream(file, "the support bundle", "specify a writable path with --file", sink -> {
            var files = collect.get();
            var zip = new ZipOutputStream(sink);
            var missing = files.missing().entrySet().stream()
                    .map(part -> part.getKey() + ": " + part.getValue() + "\n")
                    .collect(Collectors.joining());
            for (var text :
                    files.and(SupportFiles.of("missing.txt", missing)).texts().entrySet()) {
                zip.putNextEntry(new ZipEntry(text.getKey()));
                zip.write(text.getValue().getBytes(StandardCharsets.UTF_8));
            }
            zip.finish();
            return files;
        });
    }
}
