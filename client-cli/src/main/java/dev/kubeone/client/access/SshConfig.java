package dev.kubeone.client.access;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.HostConfig;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Translates a host of the manifest into an OpenSSH configuration. As on the worker, the user's own configuration does
 * not apply. Files are linked into the directory, because ssh would expand tokens and variables in their paths.
 *
 * @param directory an empty directory that only the user can access
 */
record SshConfig(Path directory, ConsoleContext console, boolean acceptNewHostKeys) {
    /** The alias of the host in the configuration. */
    static final String TARGET = "control-plane";

    private static final String BASTION = "bastion";
    private static final Pattern WORD = Pattern.compile("[\\w.:@][\\w.:@-]*");
    private static final String COMMON = """
            Host *
              PreferredAuthentications publickey
              GlobalKnownHostsFile /dev/null
              UpdateHostKeys no
              CheckHostIP no
              ConnectTimeout 10
              ServerAliveInterval 5
              ServerAliveCountMax 3
              NumberOfPasswordPrompts 1
            """;

    private record Login(String host, int port, String user, String key, String certificate, String pinnedKey) {}

    /** Returns the configuration file. */
    Path write(HostConfig host) throws IOException {
        var target = new Login(
                host.publicAddress(),
                host.sshPort(),
                host.sshUsername(),
                host.sshPrivateKeyFile(),
                host.sshCertFile(),
                host.sshHostPublicKey());
        var lines = new ArrayList<>(block(TARGET, target, host));
        if (!host.bastion().isEmpty()) {
            lines.add("  ProxyJump " + BASTION);
            lines.addAll(block(BASTION, bastion(host), host));
        }
        return Files.writeString(directory.resolve("config"), String.join("\n", lines) + "\n" + COMMON);
    }

    private static Login bastion(HostConfig host) {
        var ownKey = !host.bastionPrivateKeyFile().isEmpty();
        return new Login(
                host.bastion(),
                host.bastionPort(),
                host.bastionUser().isEmpty() ? host.sshUsername() : host.bastionUser(),
                ownKey ? host.bastionPrivateKeyFile() : host.sshPrivateKeyFile(),
                ownKey ? "" : host.sshCertFile(),
                host.bastionHostPublicKey());
    }

    private List<String> block(String alias, Login login, HostConfig host) throws IOException {
        var agent = host.sshAgentSocket().startsWith("env:")
                ? console.environment(host.sshAgentSocket().substring("env:".length()))
                : host.sshAgentSocket();
        var lines = new ArrayList<>(List.of(
                "Host " + alias,
                "  HostName " + word(login.host(), host),
                "  Port " + login.port(),
                "  User " + word(login.user(), host),
                "  IdentityFile " + (login.key().isEmpty() ? "none" : linked(alias + "-key", login.key())),
                "  IdentityAgent " + (agent.isEmpty() ? "none" : linked(alias + "-agent", agent))));
        if (!login.certificate().isEmpty()) {
            lines.add("  CertificateFile " + linked(alias + "-certificate", login.certificate()));
        }
        if (login.pinnedKey().isBlank()) {
            lines.add("  UserKnownHostsFile "
                    + linked(alias + "-known-hosts", knownHosts().toString()));
            lines.add("  StrictHostKeyChecking " + (acceptNewHostKeys ? "accept-new" : "yes"));
        } else {
            var file = directory.resolve(alias + "-pinned-key");
            Files.writeString(file, alias + " " + pinned(login.pinnedKey(), host) + "\n");
            lines.addAll(List.of(
                    "  HostKeyAlias " + alias, "  UserKnownHostsFile \"" + file + "\"", "  StrictHostKeyChecking yes"));
        }
        return lines;
    }

    /** The file that a worker on this machine uses. */
    private Path knownHosts() throws IOException {
        var named = console.environment("KUBEONE_KNOWN_HOSTS");
        var file = named.isEmpty()
                ? Path.of(System.getProperty("user.home"), ".ssh", "known_hosts")
                : console.directory().resolve(named);
        if (acceptNewHostKeys && file.getParent() != null && Files.notExists(file.getParent())) {
            Files.createDirectories(
                    file.getParent(),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        }
        return file;
    }

    private String linked(String name, String file) throws IOException {
        return "\""
                + Files.createSymbolicLink(
                        directory.resolve(name), console.directory().resolve(file)) + "\"";
    }

    /** Returns the type and the encoded key. The manifest may omit the type, with which the encoded key starts. */
    private static String pinned(String line, HostConfig host) {
        var encoded = Arrays.stream(line.strip().split("\\s+"))
                .filter(word -> word.startsWith("AAAA"))
                .findFirst()
                .orElse("");
        try {
            var blob = Base64.getDecoder().decode(encoded);
            return word(new String(blob, Integer.BYTES, ByteBuffer.wrap(blob).getInt(0), US_ASCII), host) + " "
                    + encoded;
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw unusable(host, "the pinned host key is not a valid public key");
        }
    }

    private static String word(String value, HostConfig host) {
        if (!WORD.matcher(value).matches()) {
            throw unusable(host, "\"" + value + "\" cannot be passed to ssh as an address or a name");
        }
        return value;
    }

    private static OperatorException unusable(HostConfig host, String why) {
        return FailureKind.MANIFEST.error("configure ssh", host.displayName(), why, "correct the host in the manifest");
    }
}
