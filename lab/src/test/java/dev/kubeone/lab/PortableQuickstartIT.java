package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.testing.DevServer;
import dev.kubeone.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Runs the simulated quickstart and the launchers with BusyBox, and with only the tools that macOS has too. It uses the
 * first {@code bash} on PATH, which may be Bash 3.2.
 */
@ResourceLock(LabHosts.USUAL)
class PortableQuickstartIT {
    static final List<String> SCRIPTS =
            List.of("quickstart", "lab/lib/settings.sh", "lab/lib/quickstart-tools.sh", "lab/lib/temporal.sh");
    private static final String GO_MOD = "client/src/main/resources/dev/kubeone/client/local/go.mod";
    private static final List<String> TOOLS = List.of(
            "awk", "bash", "cat", "chmod", "curl", "cut", "dirname", "gzip", "mktemp", "perl", "shasum", "sleep",
            "tail", "tar", "tee");

    @TempDir
    private Path directory;

    private Path checkout;
    private Path tools;

    @BeforeEach
    void copyScripts() throws IOException {
        tools = LinkedTools.ofBusyBox(
                directory.resolve("bin"),
                Stream.concat(LinkedTools.OF_LAUNCHERS.stream(), TOOLS.stream()).toList());
        executable(
                tools.resolve("uname"),
                "case $* in -s) echo Darwin ;; '-s -m') echo Darwin arm64 ;; *) exit 1 ;; esac");
        checkout = directory.resolve("a checkout");
        for (var file : Stream.concat(SCRIPTS.stream(), Stream.of(GO_MOD)).toList()) {
            Files.createDirectories(checkout.resolve(file).getParent());
            Files.copy(Checkout.ROOT.resolve(file), checkout.resolve(file), StandardCopyOption.COPY_ATTRIBUTES);
        }
    }

    @Test
    @Tag(Tier.NIGHTLY)
    void installsASimulatedClusterAndRemovesIt() throws IOException {
        Files.createSymbolicLink(tools.resolve("temporal"), DevServer.program());
        var home = Checkout.unpackArchive(checkout.resolve("target/kubeone"));
        Files.createFile(home.resolve("lib/.built"));
        try {
            assertThat(run("quickstart").mustSucceed().output())
                    .contains(
                            "because real hosts need Linux",
                            "is up to date",
                            "are Ready",
                            "Web UI:      http://127.0.0.1:",
                            "KUBEONE_HOSTS=simulated");
            var worker = run("target/kubeone/bin/kubeone-client", "local", "status", "-o", "json")
                    .json()
                    .at("/simulatedWorker/pid");
            assertThat(Path.of("/proc", worker.asText(), "stat"))
                    .content()
                    .as("leads its own process group and session")
                    .contains(" %s %s ".formatted(worker, worker));
        } finally {
            run("quickstart", "--clean").mustSucceed();
        }
        assertThat(directory.resolve(".local/state/kubeone/quickstart")).doesNotExist();
    }

    @Test
    @Tag(Tier.NIGHTLY)
    void anInstallSurvivesTheCrashOfItsWorker() throws IOException {
        Files.createSymbolicLink(tools.resolve("temporal"), DevServer.program());
        Files.createFile(
                Checkout.unpackArchive(checkout.resolve("target/kubeone")).resolve("lib/.built"));
        try {
            assertThat(run("quickstart", "--crash").mustSucceed().output())
                    .containsSubsequence(
                            "kubeadm init: started",
                            "Killed the worker process",
                            "A new worker is running",
                            "etcd and DNS: done",
                            "are Ready")
                    .containsOnlyOnce("cp-1 prepare the operating system: done")
                    .containsOnlyOnce("kubeadm init: done");
        } finally {
            run("quickstart", "--clean").mustSucceed();
        }
    }

    @Test
    void realHostsAreRefused() {
        var refused = run("quickstart", "--real");

        assertThat(refused.code()).isEqualTo(1);
        assertThat(refused.output()).hasLineCount(1).contains("real hosts need Linux", "--simulated");
    }

    @Test
    void downloadsTemporalForThePlatformAndVerifiesIt() throws IOException {
        var version = Files.readString(checkout.resolve(GO_MOD)).replaceAll("(?s).*temporalio/cli v(\\S+).*", "$1");
        var release = Files.createDirectories(directory.resolve("releases/v" + version));
        var binary = executable(release.resolve("temporal"), "echo temporal for macOS");
        var publish = "cd \"$0\" && tar -czf \"$1\" temporal && shasum -a 256 \"$1\" >checksums.txt";
        var archive = "temporal_cli_" + version + "_darwin_arm64.tar.gz";
        Program.run(Map.of(), "sh", "-c", publish, release.toString(), archive).mustSucceed();
        var installed = directory.resolve(".cache/kubeone/bin/temporal");

        assertThat(run("lab/lib/temporal.sh").mustSucceed().output()).isEqualTo(installed + "\n");
        assertThat(installed).hasSameTextualContentAs(binary);

        Files.writeString(release.resolve("checksums.txt"), "0".repeat(64) + "  " + archive + "\n");
        assertThat(run("lab/lib/temporal.sh").output()).contains("could not download, build or install Temporal");
    }

    private Program.Ended run(String script, String... arguments) {
        var command = new ArrayList<>(List.of(
                "env",
                "-i",
                "PATH=" + tools,
                "HOME=" + directory,
                "JAVA_HOME=" + System.getProperty("java.home"),
                "XDG_STATE_HOME=" + directory.resolve(".local/state"),
                "KUBEONE_TEMPORAL_DOWNLOAD=file://" + directory.resolve("releases"),
                "KUBEONE_SIMULATION_SPEED=100",
                checkout.resolve(script).toString()));
        command.addAll(List.of(arguments));
        return Program.run(Map.of(), command.toArray(String[]::new));
    }

    private static Path executable(Path file, String script) throws IOException {
        Files.writeString(file, "#!/bin/sh\n" + script + "\n");
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }
}
