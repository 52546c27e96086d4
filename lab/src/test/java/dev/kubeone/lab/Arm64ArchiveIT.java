package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.testing.DevServer;
import dev.kubeone.testing.Tier;
import dev.kubeone.testing.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** The plain archive, outside the checkout, with Debian's arm64 Java runtime under QEMU's user emulation. */
@Tag(Tier.RELEASE)
@ResourceLock(LabHosts.USUAL)
class Arm64ArchiveIT {
    private static Path temporal;
    private static Path java;

    @TempDir
    private Path directory;

    private Path home;

    @BeforeAll
    static void unpackJava(@TempDir Path shared) {
        Tools.assume("qemu-aarch64-static");
        Tools.assume("apt-get");
        temporal = DevServer.program();
        java = shared.resolve("java");
        Program.run(Map.of(), Checkout.ROOT.resolve("lab/lib/arm64-java.sh").toString(), java.toString())
                .mustSucceed();
    }

    @BeforeEach
    void unpackArchive() throws IOException {
        Files.createSymbolicLink(directory.resolve("temporal"), temporal);
        home = Checkout.unpackArchive(directory.resolve("unpacked"));
        var manifest = Files.readString(Checkout.ROOT.resolve("README.md"))
                .split("```yaml\n")[1]
                .split("```")[0];
        Files.writeString(directory.resolve("kubeone.yaml"), manifest);
    }

    @AfterEach
    void stop() {
        client("local", "stop").mustSucceed();
    }

    @Test
    void plansTheManifestOfTheReadme() throws IOException {
        Assumptions.assumeTrue(library().isPresent(), "needs Helm's library for arm64: build with -Pall-platforms");

        var plan = client("plan", "-m", "kubeone.yaml").mustSucceed().output();

        assertThat(plan).containsIgnoringCase("canal").contains("cp-3", "w-1");
    }

    @Test
    void withoutItsLibraryThePlanReportsHowToGetIt() throws IOException {
        var library = library();
        if (library.isPresent()) {
            Files.delete(library.get());
        }

        var plan = client("plan", "-m", "kubeone.yaml");

        assertThat(plan.code()).isNotZero();
        assertThat(plan.output())
                .contains(
                        "the Helm library cannot run on Linux aarch64: this package contains only", "-Pall-platforms");
    }

    private Optional<Path> library() throws IOException {
        try (var jars = Files.list(home.resolve("lib"))) {
            return jars.filter(jar -> jar.getFileName().toString().startsWith("linux-arm64-"))
                    .findFirst();
        }
    }

    /** Without HOME, the launcher starts no background process to fill its cache. */
    private Program.Ended client(String... arguments) {
        var command = new ArrayList<>(List.of(
                "env",
                "-i",
                "-C",
                directory.toString(),
                "PATH=" + directory + ":" + System.getenv("PATH"),
                "JAVA_HOME=" + java,
                "XDG_STATE_HOME=" + directory,
                "KUBEONE_CLIENT_JAVA_OPTS=-Duser.home=" + directory,
                "KUBEONE_HOSTS=simulated",
                home.resolve("bin/kubeone-client").toString()));
        command.addAll(List.of(arguments));
        return Program.run(Map.of(), command.toArray(String[]::new));
    }
}
