package dev.kubeone.lab;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Paths in this checkout. */
public final class Checkout {
    public static final Path ROOT = root();
    static final Path LAB = ROOT.resolve("lab/lab");
    public static final Path CLIENT = ROOT.resolve("target/kubeone/bin/kubeone-client");
    static final Path KUBEONE = ROOT.resolve("target/kubeone/bin/kubeone");
    static final Path WORKER = ROOT.resolve("target/kubeone/bin/kubeone-worker");

    private Checkout() {}

    /** Returns the text of a file, by its path in the checkout. */
    public static String read(String file) {
        try {
            return Files.readString(ROOT.resolve(file));
        } catch (IOException e) {
            throw new UncheckedIOException("reading " + file, e);
        }
    }

    /** Returns the Temporal server binary. Downloads or builds it if it is missing, which can take several minutes. */
    static Path temporal() {
        var script = ROOT.resolve("lab/lib/temporal.sh").toString();
        var lines = Program.run(Map.of(), script)
                .mustSucceed()
                .output()
                .strip()
                .lines()
                .toList();
        return Path.of(lines.get(lines.size() - 1));
    }

    /** Returns the directory with the binaries of a released commit, which is built once. */
    static Path released(String commit) {
        var source = Path.of(System.getenv().getOrDefault("LAB_CACHE", "/var/cache/kubeone-lab"), "product", commit);
        var build = """
                set -euo pipefail
                mkdir -p "$1" && cd "$1"
                if [[ -e built ]]; then exit; fi
                git -C "$2" archive "$3" | tar -x
                ./mvnw -B -q -Dquick package
                touch built
                """;
        Program.run(Map.of(), "bash", "-c", build, "-", source.toString(), ROOT.toString(), commit)
                .mustSucceed();
        return source.resolve("target/kubeone/bin");
    }

    /** Unpacks the plain archive into a new directory, and returns that. */
    static Path unpackArchive(Path directory) throws IOException {
        var version = Files.readString(ROOT.resolve("target/kubeone/lib/build")).split(" ")[0];
        var archive = ROOT.resolve("target/kubeone-" + version + ".tar.gz");
        Files.createDirectories(directory);
        Program.run(Map.of(), "tar", "-xzf", archive.toString(), "--strip-components=1", "-C", directory.toString())
                .mustSucceed();
        return directory;
    }

    /** Returns the directory for test output: logs, manifests and the server's database. */
    public static Path outputs() {
        try {
            return Files.createDirectories(ROOT.resolve("lab/target/e2e"));
        } catch (IOException e) {
            throw new UncheckedIOException("could not create the output directory", e);
        }
    }

    private static Path root() {
        var folder = Path.of("").toAbsolutePath();
        while (!Files.isDirectory(folder.resolve(".mvn"))) {
            folder = folder.getParent();
        }
        return folder;
    }
}
