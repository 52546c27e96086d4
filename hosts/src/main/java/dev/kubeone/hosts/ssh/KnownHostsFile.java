package dev.kubeone.hosts.ssh;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** A known_hosts file. It is read on every lookup because ssh and other workers also write to it. */
final class KnownHostsFile {
    /** File locks only exclude other processes, so threads synchronize on this object. */
    private static final Object IN_THIS_PROCESS = new Object();

    private final Path path;

    KnownHostsFile(Path path) {
        this.path = path;
    }

    Path path() {
        return path;
    }

    List<KnownHostsLine> linesAbout(String name) throws IOException {
        return Files.exists(path) ? about(name, Files.readString(path)) : List.of();
    }

    private static List<KnownHostsLine> about(String name, String content) {
        return content.lines()
                .flatMap(line -> KnownHostsLine.parse(line).stream())
                .filter(line -> line.isAbout(name))
                .toList();
    }

    /**
     * Adds a key for a host that has no entry in the file.
     *
     * @return the host's current entries: the new key, or entries that were added concurrently
     */
    List<KnownHostsLine> remember(String name, HostKey key) throws IOException {
        synchronized (IN_THIS_PROCESS) {
            if (path.toAbsolutePath().getParent() != null) {
                Files.createDirectories(path.toAbsolutePath().getParent());
            }
            try (var file = FileChannel.open(
                            path, StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.CREATE);
                    var lock = file.lock()) {
                var content = new String(Channels.newInputStream(file).readAllBytes(), StandardCharsets.UTF_8);
                var known = about(name, content);
                if (lock.isValid() && known.isEmpty()) {
                    append(file, content, name + " " + key.type() + " " + key.base64() + "\n");
                    return List.of(new KnownHostsLine("", name, key));
                }
                return known;
            }
        }
    }

    private static void append(FileChannel file, String content, String line) throws IOException {
        var separator = content.isEmpty() || content.endsWith("\n") ? "" : "\n";
        var bytes = ByteBuffer.wrap((separator + line).getBytes(StandardCharsets.UTF_8));
        file.position(file.size());
        while (bytes.hasRemaining()) {
            file.write(bytes);
        }
        file.force(true);
    }
}
