package dev.kubeone.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The Kubernetes binaries in the lab's mirror. See {@link NeedsLab}. */
public final class MirrorReleases {
    /** Has the layout of dl.k8s.io/release. */
    public static final Path DIRECTORY =
            Path.of(System.getenv().getOrDefault("LAB_CACHE", "/var/cache/kubeone-lab"), "release");

    private MirrorReleases() {}

    /** Returns the versions that can be installed, without a leading v. */
    public static List<String> versions() throws IOException {
        try (var directories = Files.list(DIRECTORY)) {
            return directories
                    .map(directory -> directory.getFileName().toString().substring(1))
                    // The mirror writes this file last.
                    .filter(version -> Files.exists(binary(version, "kube-proxy.sha256")))
                    .filter(version -> version.compareTo("1.33") > 0)
                    .sorted()
                    .toList();
        }
    }

    public static Path binary(String version, String name) {
        return DIRECTORY.resolve("v" + version + "/bin/linux/amd64/" + name);
    }
}
