package dev.kubeone.hosts.ssh;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Explains why a file cannot be used as a private key, based on its format. The sshj errors are not meaningful to
 * users.
 *
 * @param what the problem
 * @param next the suggested fix
 */
record KeyFormat(String what, String next) {

    /** Returns empty if no problem is detected. */
    static Optional<KeyFormat> problem(String text, boolean passphraseGiven) {
        var body = body(text);
        if (isPublic(text.strip())) {
            return Optional.of(new KeyFormat(
                    "is a public key",
                    "Specify the matching private key, which usually has the same name without .pub."));
        }
        if (body.contains("sk-ssh-ed25519@openssh.com") || body.contains("sk-ecdsa-sha2-nistp256@openssh.com")) {
            return Optional.of(new KeyFormat(
                    "requires a hardware security key",
                    "Load it into an SSH agent with ssh-add and set sshAgentSocket, or use another key."));
        }
        if (!passphraseGiven
                && (text.contains("ENCRYPTED") || (body.startsWith("openssh-key-v1") && body.contains("bcrypt")))) {
            return Optional.of(new KeyFormat(
                    "is encrypted and no passphrase is configured",
                    "Specify its passphrase as env:NAME or file:PATH."));
        }
        return Optional.empty();
    }

    /** Requires a single line, as written by ssh-keygen, because a line of a private key can resemble a public key. */
    private static boolean isPublic(String text) {
        return text.lines().count() == 1 && HostKey.parse(text).isPresent();
    }

    /** Decodes the content between the PEM delimiters. Returns "" if it is not valid base64. */
    private static String body(String text) {
        var lines = text.lines().filter(line -> !line.startsWith("-----")).collect(Collectors.joining());
        try {
            return new String(Base64.getMimeDecoder().decode(lines), StandardCharsets.ISO_8859_1);
        } catch (IllegalArgumentException e) {
            return "";
        }
    }
}
