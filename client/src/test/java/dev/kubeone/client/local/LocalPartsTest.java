package dev.kubeone.client.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.testing.Tools;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

final class LocalPartsTest {
    @TempDir
    private Path folder;

    @Test
    void aProcessIsFoundAgainByItsRecordAndStopped() throws Exception {
        var process = BackgroundProcess.start(List.of("sleep", "60"), Map.of(), Set.of(), folder.resolve("log"));
        var record = ProcessRecord.of(process, "real", 0, 0);
        record.write(folder.resolve("worker.properties"));

        assertThat(ProcessRecord.read(folder.resolve("worker.properties"))).contains(record);
        record.stop();
        process.onExit().get(10, TimeUnit.SECONDS);
        assertThat(ProcessRecord.read(folder.resolve("worker.properties"))).isEmpty();
    }

    @Test
    void anotherProcessWithTheSameIdIsNeverTouched() {
        var process = BackgroundProcess.start(List.of("sleep", "60"), Map.of(), Set.of(), folder.resolve("log"));
        try {
            var real = ProcessRecord.of(process, "real", 0, 0);
            var earlierProcess = ProcessStart.of(ProcessHandle.current().pid());
            var earlierBoot = real.start().replaceFirst("\\S+", "other-boot");

            for (var start : List.of(earlierProcess, earlierBoot, "")) {
                var stale = new ProcessRecord(real.pid(), real.startedAtMs() - 1000, start, "real", 0, 0, "");
                assertThat(stale.alive()).as(start).isFalse();
                stale.stop();
            }

            assertThat(process.isAlive()).isTrue();
        } finally {
            process.destroyForcibly();
        }
    }

    /** After a clock step, a new JVM calculates another start time for the same process. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void aProcessIsFoundAfterAClockStep() throws IOException {
        var binary = Files.createSymbolicLink(folder.resolve("a) b"), Path.of("/bin/sh"));
        var process = new ProcessBuilder(binary.toString(), "-c", "read line").start();
        try {
            var file = folder.resolve("server.properties");
            ProcessRecord.of(process.toHandle(), "server", 7233, 0).write(file);
            Files.writeString(file, Files.readString(file).replaceFirst("startedAtMs=\\d+", "startedAtMs=1"));

            assertThat(ProcessRecord.read(file).orElseThrow().start()).matches("[-0-9a-f]{36} [1-9]\\d*");
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    void aRecordOfAnEarlierReleaseIsRecognizedByItsStartTime() throws IOException {
        var process = ProcessHandle.current();
        var file = Files.writeString(folder.resolve("server.properties"), """
                pid=%d
                startedAtMs=%d
                kind=server
                port=7233
                uiPort=8233
                """.formatted(
                process.pid(), process.info().startInstant().orElseThrow().toEpochMilli()));

        assertThat(ProcessRecord.read(file)).map(ProcessRecord::port).contains(7233);
    }

    /** Ctrl-C and a closed terminal reach only the processes of the terminal's session. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void aBackgroundProcessLeadsItsOwnSession() {
        assertLeadsSession(BackgroundProcess.start(List.of("sleep", "60"), Map.of(), Set.of(), folder.resolve("log")));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void withoutSetsidPerlStartsTheSession() throws IOException {
        Tools.assume("perl");
        assertThat(BackgroundProcess.newSession(folder.toString())).isEmpty();
        Files.createSymbolicLink(
                folder.resolve("perl"),
                SearchPath.find(System.getenv("PATH"), "perl").orElseThrow());
        // With a single argument, Perl's exec would split the path at the space.
        var binary = Files.writeString(folder.resolve("a worker"), "#!/bin/sh\nexec sleep 60\n");
        assertThat(binary.toFile().setExecutable(true)).isTrue();
        var command = new ArrayList<>(BackgroundProcess.newSession(folder.toString()));
        command.add(binary.toString());

        assertLeadsSession(new ProcessBuilder(command).start().toHandle());
    }

    private static void assertLeadsSession(ProcessHandle process) {
        try {
            Awaitility.await().atMost(10, TimeUnit.SECONDS).untilAsserted(() -> {
                assertThat(process.info().arguments().orElse(new String[0])).containsExactly("60");
                assertThat(session(process.pid())).isEqualTo(process.pid());
            });
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    void ignoresAPartialRecord() throws IOException {
        Files.writeString(folder.resolve("server.properties"), "pid=12\n");

        assertThat(ProcessRecord.any(folder.resolve("server.properties"))).isEmpty();
    }

    @Test
    void aTakenPortIsReplacedByAFreeOne() throws IOException {
        try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var ports = new Ports()) {
            assertThat(ports.reserve(taken.getLocalPort()))
                    .isNotEqualTo(taken.getLocalPort())
                    .isPositive();
        }
    }

    @Test
    void aPortThatNoServerHasBoundYetIsReplacedUntilItsReservationEnds() {
        try (var second = new Ports()) {
            int reserved;
            try (var first = new Ports()) {
                reserved = first.reserve(0);

                assertThat(first.reserve(reserved)).isNotEqualTo(reserved).isPositive();
                assertThat(second.reserve(reserved)).isNotEqualTo(reserved).isPositive();
            }
            assertThat(second.reserve(reserved)).isEqualTo(reserved);
        }
    }

    @Test
    void theEndOfALogIsRead() throws IOException {
        Files.writeString(folder.resolve("log"), "one\ntwo\n\nthree\n");

        assertThat(LogTail.last(folder.resolve("log"), 2)).containsExactly("two", "three");
        assertThat(LogTail.last(folder.resolve("none"), 2)).isEmpty();
    }

    @Test
    void extractsAFileFromATarArchive() throws Exception {
        Files.writeString(folder.resolve("LICENSE"), "MIT");
        Files.writeString(folder.resolve("temporal"), "program");
        var tar = new ProcessBuilder("tar", "-cf", "a.tar", "LICENSE", "temporal")
                .directory(folder.toFile())
                .start();
        assertThat(tar.waitFor(30, TimeUnit.SECONDS)).isTrue();
        var archive = Files.readAllBytes(folder.resolve("a.tar"));

        assertThat(TarReader.file(archive, "temporal")).asString().isEqualTo("program");
        assertThatThrownBy(() -> TarReader.file(archive, "other")).isInstanceOf(IOException.class);
        assertThatThrownBy(
                        () -> TarReader.file("no tar at all".repeat(100).getBytes(StandardCharsets.UTF_8), "temporal"))
                .isInstanceOf(IOException.class);
    }

    private static long session(long pid) throws IOException {
        var stat = Files.readString(Path.of("/proc/" + pid + "/stat"));
        return Long.parseLong(stat.substring(stat.lastIndexOf(')') + 2).split(" ")[3]);
    }
}
