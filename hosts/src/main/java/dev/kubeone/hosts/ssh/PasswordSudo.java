package dev.kubeone.hosts.ssh;

import dev.kubeone.hosts.HostAddress;
import dev.kubeone.hosts.HostException;
import dev.kubeone.hosts.KeyAccess;
import dev.kubeone.hosts.Secret;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Starts command lines with a sudo that may require a password. The password is written to sudo's standard input, and only after
 * sudo has prompted for it, so no command can read it. Nothing else is written until sudo has started the command, because sudo
 * would take each line for another attempt.
 */
final class PasswordSudo implements Shell {
    private static final String PROMPT = "kubeone-sudo-prompt";
    private static final String GRANTED = "kubeone-sudo-granted";

    /** With -k, sudo neither uses nor leaves cached credentials. A denial quotes this line, so the marker is in two parts. */
    private static final String SUDO =
            "sudo -S -k -p " + PROMPT + " -- bash -c 'printf %s kubeone-sudo -granted >&2; exec \"$@\"' kubeone ";

    private static final int LIMIT_SECONDS = 60;
    private static final int LONGEST_OUTPUT = 64 * 1024;

    private final Shell shell;
    private final HostAddress at;
    private final KeyAccess access;
    private final Executor threads;
    private final SudoTrials trials;

    PasswordSudo(Shell shell, HostAddress at, KeyAccess access, SudoTrials trials, Executor threads) {
        this.shell = shell;
        this.at = at;
        this.access = access;
        this.trials = trials;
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

    private Channel authenticated(String commandLine) {
        var password = LoginSecret.SUDO_PASSWORD.resolve(at, at.sudoPassword(), access);
        if (password.reveal().matches("(?s).*[\r\n].*")) {
            throw LoginSecret.SUDO_PASSWORD.failure(at, "the sudo password has more than one line", null);
        }
        var trial = trials.of(at, password);
        if (trial.isSafe(at)) {
            return attempt(commandLine, password, trial);
        }
        // Connects, so that the other hosts do not wait for that, and a host that is down or has changed reports its
        // own error.
        shell.open("true").close();
        return trial.alone(at, () -> {
            trial.rejectedBy(at).ifPresent(host -> {
                throw rejected(host);
            });
            return attempt(commandLine, password, trial);
        });
    }

    private Channel attempt(String commandLine, Secret password, SudoTrials.Trial trial) {
        var channel = shell.open(commandLine);
        try {
            authenticate(channel, password, trial);
            return channel;
        } catch (IOException e) {
            channel.close();
            throw Failures.broken(at, "starting sudo", e);
        } catch (HostException e) {
            channel.close();
            throw e;
        }
    }

    private void authenticate(Channel channel, Secret password, SudoTrials.Trial trial) throws IOException {
        var output = untilMarker(channel);
        var prompted = output.endsWith(PROMPT);
        if (prompted) {
            channel.stdin().write((password.reveal() + "\n").getBytes(StandardCharsets.UTF_8));
            channel.stdin().flush();
            output = untilMarker(channel);
            // With passwd_tries=1, sudo exits instead of prompting again.
            if (output.endsWith(PROMPT) || output.matches("(?is).*incorrect (password|authentication).*")) {
                trial.rejected(at);
                if (output.endsWith(PROMPT)) {
                    // pam_faillock would count a prompt that gets no answer as a second failure.
                    channel.kill();
                }
                throw rejected(at);
            }
        }
        if (!output.endsWith(GRANTED)) {
            // This fails if the output ended because the connection did.
            channel.exitCode();
            throw RemoteBash.notRoot(at, output);
        }
        trial.granted(at, prompted);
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

    private HostException rejected(HostAddress by) {
        return Failures.of(
                HostException.Kind.NO_SUDO,
                at,
                "On " + Failures.where(by) + ", sudo rejected the password of " + at.user()
                        + LoginSecret.location(at.sudoPassword())
                        + (by.name().equals(at.name()) ? "." : ", so it was not tried on this host."),
                "Correct the password; more wrong attempts may lock the account. If it is locked, run as root on "
                        + by.name() + ": faillock --reset --user " + at.user(),
                null);
    }
}
