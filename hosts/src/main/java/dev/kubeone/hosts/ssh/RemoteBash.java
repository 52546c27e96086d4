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

/**
 * Runs a script in a root bash shell on the host. The script is sent over stdin so that it does not appear in ps
 * output.
 */
final class RemoteBash {
    /** Printed before the script runs. Any earlier output comes from the login, such as banners and errors. */
    static final String READY = "kubeone-ready";

    /** Starts the command lines of other users than root. */
    static final String SUDO = "sudo -n -- ";

    private static final Pattern ANOTHER_USER =
            Pattern.compile("Please login as the user \"([a-z_][a-z0-9_-]*)\" rather than the user \"root\"");

    /** sudo can preserve the user's PATH, which may lack the system directories. */
    private static final String PATH = "export PATH=$PATH:/usr/local/sbin:/usr/sbin:/sbin; ";

    private static final String LAUNCH =
            "bash -c '" + PATH + "echo " + READY + "; eval \"set --$(echo; head -c \"$1\")\"' kubeone ";

    private static final Pattern NO_SUDO =
            Pattern.compile("sudo: (command )?not found|(not found|Unknown command): sudo");
    private static final Pattern NO_RIGHTS = Pattern.compile(
            "(?i)passw|authentication is required|not in the sudoers|(may not|not allowed to) run sudo");

    private RemoteBash() {}

    /** Returns the command line that reads a script of the given size from stdin. More input can follow the script. */
    static String commandLine(HostAddress at, int scriptBytes) {
        return asRoot(at) + LAUNCH + scriptBytes;
    }

    /** Returns the command line with a timeout that is enforced on the host. */
    static String commandLine(HostAddress at, int scriptBytes, Duration timeout) {
        var seconds = String.format(Locale.ROOT, "%.3f", timeout.toMillis() / 1000.0);
        return asRoot(at) + "timeout -k 5 " + seconds + " " + LAUNCH + scriptBytes;
    }

    private static String asRoot(HostAddress at) {
        return at.user().equals("root") ? "" : SUDO;
    }

    /** Diagnoses why the host never printed {@link #READY}. */
    static HostException notRoot(HostAddress at, String stderr) {
        var said = errorLine(stderr);
        if (said.contains("not allowed to execute")) {
            return Failures.of(
                    Kind.NO_SUDO,
                    at,
                    "On " + Failures.where(at) + ", user " + at.user() + " is not allowed to run bash with sudo: \""
                            + said + "\".",
                    "Allow all commands: `" + at.user() + " ALL=(ALL) NOPASSWD:ALL`, or connect as root.",
                    null);
        }
        if (said.contains("password has expired")) {
            return Failures.of(
                    Kind.NO_SUDO,
                    at,
                    "On " + Failures.where(at) + ", the password of " + at.user() + " has expired and must be changed"
                            + " before the user can run commands.",
                    "Change the password on the host, or disable its expiry: `chage -M -1 " + at.user() + "`.",
                    null);
        }
        if (NO_SUDO.matcher(said).find()) {
            return Failures.of(
                    Kind.NO_SUDO,
                    at,
                    "On " + Failures.where(at) + ", sudo is not installed: \"" + said + "\".",
                    "Install sudo and allow " + at.user() + " to use it without a password, or connect as root.",
                    null);
        }
        if (!said.contains("sudo")) {
            return Failures.of(
                    Kind.NO_SUDO,
                    at,
                    Failures.where(at) + " accepted the login of " + at.user() + " but did not run the command: \""
                            + said + "\".",
                    "Make sure that the user's login shell runs commands and can find bash and timeout. Check for a nologin shell, ForceCommand in sshd_config, command= in authorized_keys, exec or exit in .bashrc, and NOEXEC in sudoers.",
                    null);
        }
        if (said.contains("must have a tty")) {
            return Failures.of(
                    Kind.NO_SUDO,
                    at,
                    "On " + Failures.where(at) + ", sudo requires a TTY: \"" + said + "\".",
                    "Add the line `Defaults:" + at.user() + " !requiretty` with visudo, or connect as root.",
                    null);
        }
        if (!NO_RIGHTS.matcher(said).find()) {
            return Failures.of(
                    Kind.NO_SUDO,
                    at,
                    "On " + Failures.where(at) + ", sudo failed: \"" + said + "\".",
                    "Fix sudo on the host so that `sudo -n true` works for " + at.user() + ", or connect as root.",
                    null);
        }
        return Failures.of(
                Kind.NO_SUDO,
                at,
                "On " + Failures.where(at) + ", user " + at.user() + " cannot become root without a password: \"" + said
                        + "\".",
                "Set sudoPassword for the host in the manifest or pass --ask-sudo-password, give the user passwordless sudo with the line `"
                        + at.user() + " ALL=(ALL) NOPASSWD:ALL` in /etc/sudoers.d/kubeone, or connect as root.",
                null);
    }

    /** Returns the line that explains the failure, ignoring sudo's non-fatal warnings about name resolution. */
    private static String errorLine(String output) {
        return Redactor.ofPatterns()
                .redact(output)
                .strip()
                .lines()
                .filter(line -> !line.isBlank() && !line.contains("unable to resolve host"))
                // Prefer the error line, which can follow output from the user's profile.
                .min(Comparator.comparing(line -> !line.matches(".*(sudo|expired|not allowed).*")))
                .orElse("no output");
    }

    /** Detects cloud images that accept a root login only to print the user name to use instead. */
    static Optional<HostException> anotherUser(HostAddress at, String output) {
        var named = ANOTHER_USER.matcher(output);
        return named.find()
                ? Optional.of(Failures.of(
                        Kind.AUTHENTICATION_REJECTED,
                        at,
                        Failures.where(at) + " does not allow logging in as " + at.user() + ": \"" + named.group()
                                + "\".",
                        "Set sshUsername: " + named.group(1) + " for the host in the manifest.",
                        null))
                : Optional.empty();
    }

    static String resource(String name) {
        try (InputStream stream = RemoteBash.class.getResourceAsStream(name)) {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("could not read script " + name, e);
        }
    }
}
