package dev.kubeone.sealing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests signatures and key files against ssh-keygen where possible. */
class AllowedSignersTest {
    private static final AllowedSigners.Need ANYTHING = limits -> Optional.of("do this");
    private static final byte[] MESSAGE = "start cluster/demo".getBytes(UTF_8);
    private static final Instant NOW = Instant.parse("2026-12-01T05:00:00Z");
    private static final String OPERATE = "kubeone:operate";

    @TempDir
    private Path folder;

    private SigningKey key;

    @BeforeEach
    void aKeyIsMade() {
        key = SigningKey.in(folder.resolve("key"));
    }

    @Test
    void keyIsStableAndReadableOnlyByOwner() throws IOException {
        assertThat(SigningKey.in(folder.resolve("key")).publicLine()).isEqualTo(key.publicLine());
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve("key"))))
                .isEqualTo("rw-------");
    }

    @Test
    void sshKeygenReadsTheKey() throws Exception {
        assertThat(run("ssh-keygen", "-y", "-f", "key")).startsWith(key.publicLine());
        assertThat(run("ssh-keygen", "-l", "-f", "key")).contains(key.fingerprint());
    }

    @Test
    void aKeyOfSshKeygenIsRead() throws Exception {
        run("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", "other");
        assertThat(Files.readString(folder.resolve("other.pub")))
                .startsWith(SigningKey.read(folder.resolve("other")).publicLine());
    }

    @Test
    void aKeyWithAPassphraseIsRefusedInOneSentence() throws Exception {
        run("ssh-keygen", "-q", "-t", "ed25519", "-N", "secret", "-f", "locked");
        assertThatThrownBy(() -> SigningKey.read(folder.resolve("locked")))
                .isInstanceOf(SealingException.class)
                .hasMessageContaining("passphrase")
                .hasMessageNotContaining("secret");
    }

    @Test
    void aKeyOfAnotherTypeIsRefused() throws Exception {
        run("ssh-keygen", "-q", "-t", "ecdsa", "-N", "", "-f", "ecdsa");
        assertThatThrownBy(() -> SigningKey.read(folder.resolve("ecdsa"))).hasMessageContaining("unsupported key type");
    }

    @Test
    void sshKeygenVerifiesOurSignatures() throws Exception {
        allow("alice@example.org " + key.publicLine());
        Files.writeString(
                folder.resolve("message.sig"),
                "-----BEGIN SSH SIGNATURE-----\n" + key.sign(OPERATE, MESSAGE).replaceAll("(.{70})", "$1\n")
                        + "\n-----END SSH SIGNATURE-----\n");
        Files.write(folder.resolve("message"), MESSAGE);
        assertThat(run(
                        "sh",
                        "-c",
                        "ssh-keygen -Y verify -f allowed_signers -I alice@example.org -n " + OPERATE
                                + " -s message.sig < message"))
                .startsWith("Good \"" + OPERATE + "\" signature for alice@example.org");
    }

    @Test
    void verifiesSshKeygenSignatures() throws Exception {
        run("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", "other");
        Files.write(folder.resolve("message"), MESSAGE);
        run("sh", "-c", "ssh-keygen -Y sign -f other -n " + OPERATE + " < message > message.sig");
        allow("bob " + Files.readString(folder.resolve("other.pub")));
        var armored = Files.readString(folder.resolve("message.sig"));
        var signature = armored.replaceAll("-----[A-Z ]+-----", "").replaceAll("\\s", "");
        assertThat(signers().principal(OPERATE, MESSAGE, signature, NOW, ANYTHING))
                .isEqualTo("bob");
    }

    @Test
    void aChangedMessageIsRefused() throws IOException {
        allow("alice " + key.publicLine());
        assertRefused(OPERATE, "start cluster/prod".getBytes(UTF_8), "does not match");
    }

    @Test
    void signatureIsValidOnlyInItsNamespace() throws IOException {
        allow("alice " + key.publicLine());
        assertRefused("kubeone:admin", MESSAGE, "the signature is for kubeone:operate, not for kubeone:admin");
    }

    @Test
    void refusesUnlistedNamespace() throws IOException {
        allow("alice namespaces=\"kubeone:view\" " + key.publicLine());
        assertRefused(OPERATE, MESSAGE, "of alice is not currently authorized for kubeone:operate");
    }

    @Test
    void aPatternNamesSeveralNamespaces() throws IOException {
        allow("alice namespaces=\"git,kubeone:*\" " + key.publicLine() + " a comment");
        assertThat(signers().principal(OPERATE, MESSAGE, key.sign(OPERATE, MESSAGE), NOW, ANYTHING))
                .isEqualTo("alice");
    }

    @Test
    void refusesUnknownKey() throws IOException {
        allow("# nobody yet\n\nbob " + SigningKey.in(folder.resolve("bobs")).publicLine());
        assertRefused(OPERATE, MESSAGE, key.fingerprint() + " is not among the allowed signers");
    }

    @Test
    void enforcesValidityPeriod() throws IOException {
        allow("alice valid-after=\"20261201Z\",valid-before=\"20261202Z\" " + key.publicLine());
        assertThat(signers().principal(OPERATE, MESSAGE, key.sign(OPERATE, MESSAGE), NOW, ANYTHING))
                .isEqualTo("alice");
        assertThatThrownBy(() -> signers()
                        .principal(
                                OPERATE,
                                MESSAGE,
                                key.sign(OPERATE, MESSAGE),
                                Instant.parse("2026-12-02T00:00:00Z"),
                                ANYTHING))
                .isInstanceOf(UntrustedException.class);
    }

    @Test
    void refusesBadSignature() throws IOException {
        allow("alice " + key.publicLine());
        for (var rubbish : List.of("", "AAAA", "!", Base64.getEncoder().encodeToString("SSHSIG".getBytes(UTF_8)))) {
            assertThatThrownBy(() -> signers().principal(OPERATE, MESSAGE, rubbish, NOW, ANYTHING))
                    .as(rubbish)
                    .isInstanceOf(UntrustedException.class);
        }
    }

    @Test
    void aLineThatIsNotUnderstoodIsNamed() throws IOException {
        for (var wrong : List.of(
                "alice",
                "alice ssh-rsa AAAA",
                "*.org cert-authority " + key.publicLine(),
                "alice valid-after=\"tomorrow\" " + key.publicLine())) {
            allow("# first\n" + wrong);
            assertThatThrownBy(this::signers)
                    .as(wrong)
                    .isInstanceOf(SealingException.class)
                    .hasMessageContaining("allowed_signers, line 2: ");
        }
    }

    @Test
    void aChangedFileIsReadAgain() throws IOException {
        allow("alice " + key.publicLine());
        var signers = signers();
        allow("# alice has left");
        Files.setLastModifiedTime(folder.resolve("allowed_signers"), FileTime.from(NOW));
        assertThatThrownBy(() -> signers.principal(OPERATE, MESSAGE, key.sign(OPERATE, MESSAGE), NOW, ANYTHING))
                .hasMessageContaining("is not among the allowed signers");
    }

    private void assertRefused(String namespace, byte[] message, String why) {
        assertThatThrownBy(() -> signers().principal(namespace, message, key.sign(OPERATE, MESSAGE), NOW, ANYTHING))
                .isInstanceOf(UntrustedException.class)
                .hasMessageContaining(why);
    }

    private AllowedSigners signers() {
        return AllowedSigners.in(folder.resolve("allowed_signers"));
    }

    private void allow(String lines) throws IOException {
        Files.writeString(folder.resolve("allowed_signers"), lines + "\n");
    }

    private String run(String... command) throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/ssh-keygen")), "SKIPPED: needs ssh-keygen");
        var words = new ArrayList<>(List.of(command));
        var process = new ProcessBuilder(words)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        var output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor(20, TimeUnit.SECONDS)).isTrue();
        assertThat(process.exitValue()).as(output).isZero();
        return output;
    }
}
