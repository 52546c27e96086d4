package dev.kubeone.helm;

import com.marcnuri.helm.jni.HelmLib;
import com.marcnuri.helm.jni.NativeLibrary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.ServiceLoader;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Loads the native Helm library of the running JVM's platform. helm-java takes the first provider on the class path
 * without checking its platform. This module precedes its dependencies there, so that provider is this one.
 */
public final class PlatformLibrary implements NativeLibrary {
    private static final System.Logger LOG = System.getLogger(PlatformLibrary.class.getName());

    private final String system;
    private final String architecture;
    private final List<String> binaries;
    private @Nullable Path directory;

    public PlatformLibrary() {
        this(System.getProperty("os.name"), System.getProperty("os.arch"), packaged());
    }

    /** @param binaries the file names to select from, which contain Go's names of the system and the architecture */
    PlatformLibrary(String system, String architecture, List<String> binaries) {
        this.system = system.toLowerCase(Locale.ROOT).replace("mac os x", "darwin");
        this.architecture = architecture.replace("x86_64", "amd64").replace("aarch64", "arm64");
        this.binaries = binaries;
    }

    static List<String> packaged() {
        return ServiceLoader.load(NativeLibrary.class, PlatformLibrary.class.getClassLoader()).stream()
                .filter(provider -> provider.type() != PlatformLibrary.class)
                .map(provider -> provider.get().getBinaryName())
                .toList();
    }

    @Override
    public String getBinaryName() {
        return binaries.stream()
                .filter(name -> name.contains("-" + system + "-") && name.contains("-" + architecture + "."))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalStateException(
                                "this package contains only " + binaries
                                        + "; for Linux or macOS on amd64 or arm64, build the product on this machine or with -Pall-platforms"));
    }

    @Override
    public HelmLib load() {
        var binary = getBinaryName();
        try {
            return NativeLibrary.super.load();
        } catch (IllegalStateException | UnsatisfiedLinkError e) {
            throw new IllegalStateException(
                    String.valueOf(e.getMessage()).lines().limit(2).collect(Collectors.joining(" "))
                            + "; it needs glibc on Linux, and a temporary directory that is writable and not mounted noexec"
                            + " (select one with KUBEONE_WORKER_JAVA_OPTS=-Djava.io.tmpdir=DIRECTORY)",
                    e);
        } finally {
            removeExtracted(binary);
        }
    }

    @Override
    public Path createTempDirectory() {
        directory = NativeLibrary.super.createTempDirectory();
        return directory;
    }

    /** helm-java deletes the 94 MB file only on a normal exit. A loaded library remains usable without it. */
    private void removeExtracted(String binary) {
        if (directory == null) {
            return;
        }
        try {
            Files.deleteIfExists(directory.resolve(binary));
            Files.delete(directory);
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Could not delete the extracted Helm library; it remains in " + directory
                            + " until the process exits",
                    e);
        }
    }
}
