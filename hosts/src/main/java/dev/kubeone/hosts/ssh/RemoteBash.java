package dev.kubeone.hosts.ssh;

import dev.kubeone.hosts.HostAddress;
import dev.kubeone.hosts.HostException;
import dev.kubeone.hosts.HostException.Kind;
import dev.kubeone.hosts.Redactor;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** How a script becomes a bash of root's on the host. The script itself comes over stdin, so that no ps shows it. */
final class RemoteBash {
    /** Printed first; what comes before it is not ours (login banners, refusals). */
    static final String READY = "kubeone-ready";

    private static final Pattern ANOTHER_USER =
            Pattern.compile("Please login as the user \"([a-z_][a-z0-9_-]*)\" rather than the user \"root\"");

    /** sudo may leave root with the path of a user, who has no programs of the system's on it. */
    private static final String PATH = "export PATH=$PATH:/usr/local/sbin:/usr/sbin:/sbin; ";

    private static final String LAUNCH =
            "bash -c '" + PATH + "echo " + READY + "; eval \"set --$(echo; head -c \"$1\")\"' kubeone ";

    private static final Pattern NO_SUDO =
            Pattern.compile("sudo: (command )?not found|(not found|Unknown command): sudo");
    private static final Pattern NO_RIGHTS = Pattern.compile(
            "(?i)passw|authentication is required|not in the sudoers|(may not|not allowed to) run sudo");

    private RemoteBash() {}

    /** The command line for a script of so many bytes, after which more may come over stdin. */
    static String commandLine(HostAddress at, int scriptBytes) {
        return asRoot(at) + LAUNCH + scriptBytes;
    }

    /** The same, killed on the host after a time. */
    static String commandLine(HostAddress at, int scriptBytes, Duration timeout) {
        var seconds = String.format(Locale.ROOT, "%.3f", timeout.toMillis() / 1000.0);
        return asRoot(at) + "timeout -k 5 " + seconds + " " + LAUNCH + scriptBytes;
    }

    private static String asRoot(HostAddress at) {
        return at.user().equals("root") ? "" : "sudo -n -- ";
    }

    /** What to say when the host never printed {@link #READY}. */
    static HostException notRoot(HostAddress at, String stderr) {
        var said = telling(stderr);
        if (said.contains("not allowed to execute")) {
            return Failures.of(
                    Kind.NO_SUDO,
                    at,
                    "On " + Failures.where(at) + " the user " + at.user()
                            + " may run some commands with sudo, and not bash: \"" + said + "\".",
                    "Allow all commands: `" + at.user() + " ALL=(ALL) NOPASSWD:ALL`, or connect as root.",
                    null);
        }
        if (said.contains("password has expired")) {
            return Failures.of(
                    Kind.NO_SUDO,
                    at,
                    "On " + Failures.where(at) + " the password of " + at.user() + " has expired, and the user may do"
                            + " nothing until there is a new one.",
                    "Set a new one on the host, or let it not expire: `chage -M -1 " + at.user() + "`.",
                    null);
        }
        if (NO_SUDO.matcher(said).find()) {
            return Failures.of(
                    Kind.NO_SUDO,
                    at,
                    "On " + Failures.where(at) + " sudo is not installed: \"" + said + "\".",
                    "Install sudo and let " + at.user() + " use it without a password, or connect as root.",
                    null);
        }
        if (!said.contains("sudo")) {
            return Failures.of(
                    Kind.NO_SUDO,
                    at,
                    Failures.where(at) + " lets " + at.user() + " in, and the login does not run our command: \"" + said
                            + "\".",
                    "Give the user a login shell that runs commands and finds bash and timeout: no nologin, no ForceCommand in sshd_config, no command= in authorized_keys, no exec or exit in .bashrc, no NOEXEC in sudoers.",
                    null);
        }
        if (said.contains("must have a tty")) {
            return Failures.of(
                    Kind.NO_SUDO,
                    at,
                    "On " + Failures.where(at) + " sudo wants a terminal: \"" + said + "\".",
                    "Add the line `Defaults:" + at.user() + " !requiretty` with visudo, or connect as root.",
                    null);
        }
        if (!NO_RIGHTS.matcher(said).find()) {
            return Failures.of(
                    Kind.NO_SUDO,
                    at,
                    "On " + Failures.where(at) + " sudo fails: \"" + said + "\".",
                    "Correct that on the host until `sudo -n true` works for " + at.user() + ", or connect as root.",
                    null);
        }
        return Failures.of(
                Kind.NO_SUDO,
                at,
                "On " + Failures.where(at) + " the user " + at.user() + " may not become root without a password: \""
                        + said + "\".",
                "Give the user passwordless sudo, for example with the line `" + at.user()
                        + " ALL=(ALL) NOPASSWD:ALL` in /etc/sudoers.d/kubeone, or connect as root.",
                null);
    }

    /** The line that says why: sudo also complains of names that it cannot resolve, and goes on. */
    private static String telling(String output) {
        return Redactor.ofPatterns()
                .redact(output)
                .strip()
                .lines()
                .filter(line -> !line.isBlank() && !line.contains("unable to resolve host"))
                // What a profile prints comes before it.
                .min(Comparator.comparing(line -> !line.matches(".*(sudo|expired|not allowed).*")))
                .orElse("nothing");
    }

    /** Cloud images let root in only to say who may. */
    static Optional<HostException> anotherUser(HostAddress at, String output) {
        var named = ANOTHER_USER.matcher(output);
        return named.find()
                ? Optional.of(Failures.of(
                        Kind.AUTHENTICATION_REJECTED,
                        at,
                        Failures.where(at) + " does not let " + at.user() + " work: \"" + named.group() + "\".",
                        "Set sshUsername: " + named.group(1) + " for the host in the manifest.",
                        null))
                : Optional.empty();
    }

    static String resource(String name) {
        try (InputStream stream = RemoteBash.class.getResourceAsStream(name)) {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("reading the script " + name, e);
        }
    }
}
