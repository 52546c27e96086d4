package dev.kubeone.client.local;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.model.digest.Sha256;
import dev.kubeone.transfer.http.Http;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.zip.GZIPInputStream;

/** Downloads a pinned version of the Temporal CLI and verifies its published checksum. */
final class TemporalDownload {
    private static final String RELEASES = "https://github.com/temporalio/cli/releases/download";
    private static final int LARGEST_MEGABYTES = 500;
    private static final Duration WHOLE = Duration.ofMinutes(10);

    private final ConsoleContext console;
    private final Path program;
    private final Http http;

    TemporalDownload(ConsoleContext console, Path program) {
        this.console = console;
        this.program = program;
        this.http = Http.of(console.environment());
    }

    /** Returns the binary, or prints an error and returns empty if the download fails. */
    Optional<Path> fetch() {
        console.err()
                .println("Downloading the Temporal server " + version() + " (first use only, about 50 MB) from "
                        + base());
        try {
            unpack(archive(platform()));
            return Optional.of(program);
        } catch (IOException cause) {
            console.err().println("Could not download the Temporal server: " + cause);
            return Optional.empty();
        }
    }

    static String version() {
        return TemporalVersion.of(TemporalVersion.PROGRAM);
    }

    private String base() {
        var mirror = console.environment("KUBEONE_TEMPORAL_DOWNLOAD");
        return (mirror.isEmpty() ? RELEASES : mirror) + "/v" + version() + "/";
    }

    /** @param platform such as "linux_amd64" */
    static String archiveName(String platform) {
        return "temporal_cli_" + version() + "_" + platform + ".tar.gz";
    }

    /** Downloads and verifies the release archive. */
    byte[] archive(String platform) throws IOException {
        var sums = new String(get(base() + "checksums.txt"), StandardCharsets.UTF_8);
        var content = get(base() + archiveName(platform));
        requireChecksum(sums, archiveName(platform), content);
        return content;
    }

    void unpack(byte[] archive) throws IOException {
        install(TarReader.file(unzipped(archive), "temporal"), program);
    }

    /** Installs the binary atomically. */
    static void install(byte[] content, Path program) throws IOException {
        var beside = program.resolveSibling("temporal.new");
        Files.write(beside, content);
        Files.setPosixFilePermissions(beside, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.move(beside, program, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
    }

    private byte[] get(String url) throws IOException {
        var answer = http.get(URI.create(url), Map.of(), WHOLE, LARGEST_MEGABYTES);
        if (answer.statusCode() != 200) {
            throw new IOException(url + " returned HTTP " + answer.statusCode());
        }
        return answer.body();
    }

    private static void requireChecksum(String sums, String archive, byte[] content) throws IOException {
        var actual = Sha256.hex(content);
        var matches = sums.lines()
                .map(line -> line.strip().split("\\s+\\*?"))
                .anyMatch(parts -> parts.length == 2 && parts[1].equals(archive) && parts[0].equals(actual));
        if (!matches) {
            throw new IOException(archive + " does not match the published checksum; its SHA-256 is " + actual);
        }
    }

    private static byte[] unzipped(byte[] content) throws IOException {
        try (var in = new GZIPInputStream(new ByteArrayInputStream(content))) {
            return in.readAllBytes();
        }
    }

    static String platform() {
        var system = System.getProperty("os.name").toLowerCase(Locale.ROOT).startsWith("mac") ? "darwin" : "linux";
        var machine = System.getProperty("os.arch");
        return system + "_" + (machine.equals("aarch64") ? "arm64" : "amd64");
    }
}
