package dev.kubeone.hosts.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.hosts.HostException;
import dev.kubeone.hosts.HostException.Kind;
import dev.kubeone.hosts.KeyAccess;
import dev.kubeone.hosts.Secret;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IdentityIT extends SshTestBase {
    private static final String MARKER = "marker-passphrase-7f3a";

    @Test
    void refusesAWrongKey() throws Exception {
        SshServer.keygen(directory, "foreign", "-t", "ed25519", "-N", "");

        assertRefused(at().key(directory.resolve("foreign")).build(), Kind.AUTHENTICATION_REJECTED)
                .withMessageContaining("rejected authentication with the key " + directory.resolve("foreign"));
    }

    @Test
    void refusesAMissingKeyFile() {
        assertRefused(at().key(directory.resolve("nothing")).build(), Kind.CREDENTIALS)
                .withMessageContaining("no such file");
    }

    @Test
    void refusesInvalidKeyFile() throws Exception {
        var file = Files.writeString(directory.resolve("text"), "hello\n");

        assertRefused(at().key(file).build(), Kind.CREDENTIALS).withMessageContaining("cannot be read");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"-t ed25519", "-t rsa -b 2048", "-t ecdsa -b 384", "-t rsa -b 2048 -m PEM", "-t ecdsa -m PKCS8"})
    void opensAnEncryptedKeyOfAnyFormat(String type) throws Exception {
        var arguments = (type + " -N " + MARKER).split(" ");
        SshServer.keygen(directory, "locked", arguments);
        server.authorize(directory.resolve("locked.pub"));
        var passphrase = Files.writeString(directory.resolve("passphrase"), MARKER + "\n");

        var address = at().key(directory.resolve("locked"))
                .passphrase("file:" + passphrase)
                .build();
        assertThat(run(address, "echo in").stdout()).isEqualTo("in\n");
    }

    @Test
    void usesASealedPassphraseAndOnlyAllowedKeys() throws Exception {
        SshServer.keygen(directory, "locked", "-t", "ed25519", "-N", MARKER);
        server.authorize(directory.resolve("locked.pub"));
        var access = new KeyAccess() {
            @Override
            public String text(Path file) throws IOException {
                return KeyAccess.UNRESTRICTED.text(file);
            }

            @Override
            public Optional<String> refusal(String source) {
                return source.endsWith("/locked") ? Optional.empty() : Optional.of("it is not listed");
            }

            @Override
            public Optional<Secret> unseal(String reference) {
                return Optional.of(new Secret(MARKER));
            }
        };

        try (var limited = new SshHosts(strict().acceptingNewHostKeys().with(access))) {
            var locked = at().key(directory.resolve("locked"));
            assertThat(run(limited, locked.passphrase("sealed:abc").build(), "echo in")
                            .stdout())
                    .isEqualTo("in\n");
            assertRefused(limited, locked.passphrase("env:HOME").build(), Kind.CREDENTIALS)
                    .withMessageContaining("env:HOME cannot be used because it is not listed");
            assertRefused(limited, at().build(), Kind.CREDENTIALS).withMessageContaining("it is not listed");
        }
    }

    @Test
    void refusesWrongPassphraseWithoutLeakingIt() throws Exception {
        SshServer.keygen(directory, "locked", "-t", "ed25519", "-N", "right one");
        var passphrase = Files.writeString(directory.resolve("passphrase"), MARKER);

        var address = at().key(directory.resolve("locked"))
                .passphrase("file:" + passphrase)
                .build();
        assertRefused(address, Kind.CREDENTIALS)
                .withMessageContaining("cannot be read")
                .withMessageNotContaining(MARKER)
                .matches(failure -> failure.next().contains("passphrase in file:"));
    }

    @Test
    void refusesAnEncryptedKeyWithoutPassphrase() throws Exception {
        SshServer.keygen(directory, "locked", "-t", "ed25519", "-N", MARKER);

        assertRefused(at().key(directory.resolve("locked")).build(), Kind.CREDENTIALS)
                .matches(failure -> failure.next().contains("env:NAME"));
    }

    @Test
    void neverPrintsInlinePassphrase() {
        assertRefused(at().passphrase(MARKER).build(), Kind.CREDENTIALS).withMessageNotContaining(MARKER);
    }

    @Test
    void refusesWhenAVariableIsMissing() {
        assertRefused(at().passphrase("env:KUBEONE_NOT_SET").build(), Kind.CREDENTIALS)
                .withMessageContaining("KUBEONE_NOT_SET");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-t ed25519", "-t rsa -b 2048", "-t ecdsa -b 256"})
    void presentsCertificate(String type) throws Exception {
        SshServer.keygen(directory, "certified", (type + " -N ").split(" ", -1));
        sign("certified", SshServer.USER);

        var address = at().key(directory.resolve("certified"));
        assertRefused(address.build(), Kind.AUTHENTICATION_REJECTED);
        var certificate = directory.resolve("certified-cert.pub");
        assertThat(run(address.certificate(certificate).build(), "echo in").stdout())
                .isEqualTo("in\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"rsa-sha2-512", "rsa-sha2-256", "ssh-rsa"})
    void presentsRsaCertificateWithTheOnlyAcceptedAlgorithm(String algorithm) throws Exception {
        server.close();
        server = SshServer.start(
                directory.resolve("strict"), "PubkeyAcceptedKeyTypes " + algorithm + "-cert-v01@openssh.com");
        SshServer.keygen(directory, "certified", "-t", "rsa", "-b", "2048", "-N", "");
        sign("certified", SshServer.USER);
        var address = at().key(directory.resolve("certified")).certificate(directory.resolve("certified-cert.pub"));

        assertThat(run(address.build(), "echo in").stdout()).isEqualTo("in\n");
    }

    @Test
    void isRefusedWithCertificateOfAnotherUser() throws Exception {
        SshServer.keygen(directory, "certified", "-t", "ed25519", "-N", "");
        sign("certified", "somebody-else");

        var address = at().key(directory.resolve("certified")).certificate(directory.resolve("certified-cert.pub"));
        assertRefused(address.build(), Kind.AUTHENTICATION_REJECTED).withMessageContaining("and the certificate");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-t ed25519", "-t rsa -b 2048", "-t ecdsa -b 256"})
    void letsAnAgentSign(String type) throws Exception {
        SshServer.keygen(directory, "held", (type + " -N ").split(" ", -1));
        server.authorize(directory.resolve("held.pub"));
        try (var agent = new SshAgent(directory)) {
            agent.add(directory.resolve("held"));
            var address = at().noKey().agent(agent.socket()).build();
            assertThat(run(address, "echo in").stdout()).isEqualTo("in\n");
        }
    }

    /** sshd closes the connection after six rejected keys. */
    @Test
    void findsMatchingKeyBeyondMaxAuthTries() throws Exception {
        try (var agent = new SshAgent(directory)) {
            for (var name : List.of("k1", "k2", "k3", "k4", "k5", "k6", "k7", "k8", "right")) {
                SshServer.keygen(directory, name, "-t", "ed25519", "-N", "");
                agent.add(directory.resolve(name));
            }
            server.authorize(directory.resolve("right.pub"));
            var address = at().noKey().agent(agent.socket()).build();
            assertThat(run(address, "echo in").stdout()).isEqualTo("in\n");
        }
    }

    @Test
    void refusesPublicKeyFile() throws Exception {
        SshServer.keygen(directory, "pair", "-t", "ed25519", "-N", "");

        assertRefused(at().key(directory.resolve("pair.pub")).build(), Kind.CREDENTIALS)
                .withMessageContaining("is a public key")
                .matches(failure -> failure.next().contains("without .pub"));
    }

    @Test
    void presentsCertificateWithAgentKey() throws Exception {
        SshServer.keygen(directory, "held", "-t", "rsa", "-b", "2048", "-N", "");
        sign("held", SshServer.USER);
        var certificate = Files.move(directory.resolve("held-cert.pub"), directory.resolve("elsewhere.pub"));
        try (var agent = new SshAgent(directory)) {
            agent.add(directory.resolve("held"));
            var address = at().noKey().agent(agent.socket());
            assertRefused(address.build(), Kind.AUTHENTICATION_REJECTED).withMessageContaining("keys of the SSH agent");
            assertThat(run(address.certificate(certificate).build(), "echo in").stdout())
                    .isEqualTo("in\n");
        }
    }

    @Test
    void unresponsiveAgentTimesOut() throws Exception {
        var socket = directory.resolve("silent.sock");
        try (var silent = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            silent.bind(UnixDomainSocketAddress.of(socket));
            var address = at().noKey().agent(socket.toString()).build();
            var agent = new AgentSocket(address, socket.toString(), Duration.ofSeconds(1));

            assertThatThrownBy(agent::keys)
                    .isInstanceOf(HostException.class)
                    .hasMessageContaining("failed to list its keys")
                    .hasMessageContaining("no response within 1 s");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"env:KUBEONE_NOT_SET", "/no/such.sock"})
    void usesKeyFileWhenAgentIsMissing(String socket) throws Exception {
        assertThat(run(at().agent(socket).build(), "echo in").stdout()).isEqualTo("in\n");

        SshServer.keygen(directory, "unknown", "-t", "ed25519", "-N", "");
        assertRefused(at().key(directory.resolve("unknown")).agent(socket).build(), Kind.AUTHENTICATION_REJECTED)
                .withMessageContainingAll("rejected authentication with the key", socket.replace("env:", ""));
    }

    @Test
    void anAgentSignsAlthoughTheKeyFileIsLocked() throws Exception {
        SshServer.keygen(directory, "locked", "-t", "ed25519", "-N", MARKER);
        SshServer.keygen(directory, "held", "-t", "ed25519", "-N", "");
        server.authorize(directory.resolve("held.pub"));
        try (var agent = new SshAgent(directory)) {
            var address =
                    at().key(directory.resolve("locked")).agent(agent.socket()).build();
            assertRefused(address, Kind.CREDENTIALS).withMessageContaining("locked");

            agent.add(directory.resolve("held"));
            assertThat(run(address, "echo in").stdout()).isEqualTo("in\n");
        }
    }

    @Test
    void reportsMissingAgent() {
        assertRefused(
                        at().noKey()
                                .agent(directory.resolve("no.sock").toString())
                                .build(),
                        Kind.CREDENTIALS)
                .withMessageContaining("failed to list its keys");
    }

    @Test
    void reportsAgentWithoutKeys() throws Exception {
        try (var agent = new SshAgent(directory)) {
            assertRefused(at().noKey().agent(agent.socket()).build(), Kind.CREDENTIALS)
                    .withMessageContaining("has no usable key");
        }
    }

    private void sign(String key, String principal) throws Exception {
        SshServer.run(List.of(
                "ssh-keygen",
                "-q",
                "-s",
                server.file("user_ca").toString(),
                "-I",
                "test",
                "-n",
                principal,
                "-V",
                "+1h",
                directory.resolve(key + ".pub").toString()));
    }
}
