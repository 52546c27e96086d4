package dev.kubeone.hosts.ssh;

import dev.kubeone.hosts.HostAddress;
import dev.kubeone.hosts.HostException;
import dev.kubeone.hosts.KeyAccess;
import dev.kubeone.hosts.Secret;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Starts command lines with a sudo that may require a password. The password is written to sudo's standard input, and only after
 * sudo has prompted for it, so no command can read it. Nothing else is written until sudo has started the command, because sudo
 * would take each line for another attempt.
 */
final class PasswordSudo implements Shell {
    private static final String PROMPT = "kubeone-sudo-prompt";
    private static final String GRANTED = "kubeone-sudo-granted";

    /** With -k, sudo neither uses nor leaves cached credentials. */
    private static final String SUDO =
            "sudo -S -k -p " + PROMPT + " -- bash -c 'printf " + GRANTED + " >&2; exec \"$@\"' kubeone ";

    /** By default, pam_faillock counts the failures of this period. */
    private static final Duration REMEMBERED = Duration.ofMinutes(15);

    private static final int LIMIT_SECONDS = 60;
    private static final int LONGEST_OUTPUT = 64 * 1024;

    private final Shell shell;
    private final HostAddress at;
    private final KeyAccess access;
    private final Executor threads;
    private @Nullable Rejection rejection;

    private record Rejection(Secret password, Instant until) {}

    PasswordSudo(Shell shell, KeyAccess access, Executor threads) {
        this.shell = shell;
        this.at = shell.address();
        this.access = access;
        this.threads = threads;
    }

    @Override
    public HostAddress address() {
        return at;
    }

    @Override
    public Channel open(String commandLine) {
        if (!commandLine.startsWith(RemoteBash.SUDO)) {
            return shell.open(commandLine);
        }
        return authenticated(SUDO + commandLine.substring(RemoteBash.SUDO.length()));
    }

    /** Commands start one at a time, so that only the first one tries a wrong password. */
    private synchronized Channel authenticated(String commandLine) {
        var password = LoginSecret.SUDO_PASSWORD.resolve(at, at.sudoPassword(), access);
        if (password.reveal().matches("(?s).*[\r\n].*")) {
            throw LoginSecret.SUDO_PASSWORD.failure(at, "the sudo password has more than one line", null);
        }
        if (rejection != null
                && rejection.password().reveal().equals(password.reveal())
                && Instant.now().isBefore(rejection.until())) {
            throw rejected();
        }
        var channel = shell.open(commandLine);
        try {
            authenticate(channel, password);
            return channel;
        } catch (IOException e) {
            channel.close();
            throw Failures.broken(at, "starting sudo", e);
        } catch (HostException e) {
            channel.close();
            throw e;
        }
    }

    private void authenticate(Channel channel, Secret password) throws IOException {
        var output = untilMarker(channel);
        if (output.endsWith(PROMPT)) {
            channel.stdin().write((password.reveal() + "\n").getBytes(StandardCharsets.UTF_8));
            channel.stdin().flush();
            output = untilMarker(channel);
            // With passwd_tries=1, sudo exits instead of prompting again.
            if (output.endsWith(PROMPT) || output.matches("(?is).*incorrect (password|authentication).*")) {
                rejection = new Rejection(password, Instant.now().plus(REMEMBERED));
                throw rejected();
            }
        }
        if (!output.endsWith(GRANTED)) {
            // This fails if the output ended because the connection did.
            channel.exitCode();
            throw RemoteBash.notRoot(at, output);
        }
    }

    /** Returns standard error up to the next marker or to its end. */
    private String untilMarker(Channel channel) throws IOException {
        var reading = new FutureTask<>(() -> read(channel.stderr()));
        threads.execute(reading);
        try {
            return reading.get(LIMIT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            throw Failures.interrupted(at, "starting sudo", e);
        } catch (ExecutionException e) {
            throw new IOException(Failures.reason(e), e);
        } catch (TimeoutException e) {
            throw Failures.of(
                    HostException.Kind.TIMED_OUT,
                    at,
                    "On " + Failures.where(at) + ", sudo did not start the command within " + LIMIT_SECONDS + " s.",
                    "Check the host's load and its directory service, and that sudo prompts for nothing but the password.",
                    e);
        } finally {
            reading.cancel(true);
        }
    }

    private static String read(InputStream stderr) throws IOException {
        var text = new StringBuilder();
        for (var next = stderr.read(); next >= 0 && text.length() < LONGEST_OUTPUT; next = stderr.read()) {
            text.append((char) next);
            if (endsWith(text, PROMPT) || endsWith(text, GRANTED)) {
                break;
            }
        }
        return text.toString();
    }

    private static boolean endsWith(StringBuilder text, String marker) {
        return text.indexOf(marker, text.length() - marker.length()) >= 0;
    }

    private HostException rejected() {
        return Failures.of(
                HostException.Kind.NO_SUDO,
                at,
                "On " + Failures.where(at) + ", sudo rejected the password of " + at.user()
                        + LoginSecret.location(at.sudoPassword()) + ".",
                "Correct the password. To keep the account from being locked, the worker does not repeat a rejected one for "
                        + REMEMBERED.toMinutes() + " minutes.",
                null);
    }
}
