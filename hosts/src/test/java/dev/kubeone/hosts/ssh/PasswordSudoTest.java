package dev.kubeone.hosts.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.CommandResult;
import dev.kubeone.hosts.HostAddress;
import dev.kubeone.hosts.KeyAccess;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real sudo and sudo-rs need a user with a password, so they are tested on lab hosts. */
class PasswordSudoTest {
    private static final String PASSWORD = "it's a $secret";

    /** Like sudo, it takes up to three lines for passwords. */
    private static final String SUDO = """
            #!/bin/bash
            prompt=$4
            shift 5
            if [[ -e denied ]]; then echo "Sorry, user op is not allowed to execute '$*' as root on cp-1." >&2; exit 1; fi
            if [[ -e nopasswd ]]; then exec "$@"; fi
            for _ in 1 2 3; do
              printf %s "$prompt" >&2
              IFS= read -r line || { echo unanswered >>attempts; exit 1; }
              echo "$line" >>attempts
              if [[ $line == "$(<expected)" ]]; then exec "$@"; fi
              echo 'Sorry, try again.' >&2
            done
            exit 1
            """;

    private final ExecutorService threads = Executors.newCachedThreadPool();

    @TempDir
    Path directory;

    private final AtomicReference<String> run = new AtomicReference<>("first");
    private final SudoTrials trials = new SudoTrials(run::get);

    @BeforeEach
    void installSudo() throws IOException {
        Files.setPosixFilePermissions(
                Files.writeString(directory.resolve("sudo"), SUDO), PosixFilePermissions.fromString("rwx------"));
        Files.writeString(directory.resolve("expected"), PASSWORD);
    }

    private Shell shell(String host) {
        var at = new HostAddress(
                host, "127.0.0.1", 0, "op", "", "", "", "", "", null, "file:" + directory.resolve("password"));
        return new PasswordSudo(
                new Shell() {
                    @Override
                    public HostAddress address() {
                        return at;
                    }

                    @Override
                    public Channel open(String commandLine) {
                        return new LocalShell(at)
                                .open("env -C " + directory + " PATH=" + directory + ":/usr/bin:/bin " + commandLine);
                    }
                },
                at,
                KeyAccess.UNRESTRICTED,
                trials,
                threads);
    }

    @AfterEach
    void stop() {
        threads.shutdownNow();
    }

    private CommandResult cat() {
        return cat("cp-1");
    }

    private CommandResult cat(String host) {
        return new CommandRun(
                        shell(host), threads, new Command("cat", "echo err >&2; cat", Map.of(), Duration.ofSeconds(30)))
                .run(input -> new PrintStream(input).print("data"));
    }

    private void password(String text) throws IOException {
        Files.writeString(directory.resolve("password"), text + "\n");
    }

    @Test
    void theCommandGetsItsInputButNotThePassword() throws IOException {
        password(PASSWORD);

        assertThat(cat()).isEqualTo(new CommandResult(0, "data", "err\n"));
        assertThat(directory.resolve("attempts")).hasContent(PASSWORD);
    }

    @Test
    void sendsNoPasswordIfSudoNeedsNone() throws IOException {
        password(PASSWORD);
        Files.createFile(directory.resolve("nopasswd"));

        assertThat(cat().stdout()).isEqualTo("data");
    }

    @Test
    void aRunTriesAWrongPasswordOnceOnOneHostAndACorrectedOneAtOnce() throws Exception {
        password("mistyped");

        var commands = Stream.of("cp-1", "cp-1", "cp-2", "cp-3").<Callable<CommandResult>>map(host -> () -> cat(host));
        for (var attempt : threads.invokeAll(commands.toList())) {
            assertThatThrownBy(attempt::get)
                    .cause()
                    .hasMessageContaining("sudo rejected the password of op")
                    .hasMessageNotContaining("mistyped");
        }
        assertThat(directory.resolve("attempts")).hasContent("mistyped");

        password(PASSWORD);
        assertThat(cat().stdout()).isEqualTo("data");
    }

    @Test
    void theNextRunTriesAPasswordThatALockedAccountHasRejected() throws IOException {
        password(PASSWORD);
        Files.writeString(directory.resolve("expected"), "locked");
        assertThatThrownBy(this::cat).hasMessageContaining("sudo rejected");
        Files.writeString(directory.resolve("expected"), PASSWORD);

        run.set("second");

        assertThat(cat().stdout()).isEqualTo("data");
    }

    @Test
    void oneHostsRejectionOfAnAcceptedPasswordDoesNotAffectTheOthers() throws IOException {
        password(PASSWORD);
        cat("cp-1");
        Files.writeString(directory.resolve("expected"), "another");
        assertThatThrownBy(() -> cat("cp-2")).hasMessageContaining("sudo rejected");
        Files.writeString(directory.resolve("expected"), PASSWORD);

        assertThat(cat("cp-3").stdout()).isEqualTo("data");
        assertThatThrownBy(() -> cat("cp-2")).hasMessageContaining("sudo rejected");
    }

    @Test
    void aDenialThatQuotesTheCommandIsReported() throws IOException {
        password(PASSWORD);
        Files.createFile(directory.resolve("denied"));

        assertThatThrownBy(this::cat).hasMessageContaining("is not allowed to run bash with sudo");
    }

    @Test
    void aPasswordOfSeveralLinesIsNotTried() throws IOException {
        password("one\ntwo");

        assertThatThrownBy(this::cat).hasMessageContaining("more than one line");
        assertThat(directory.resolve("attempts")).doesNotExist();
    }
}
