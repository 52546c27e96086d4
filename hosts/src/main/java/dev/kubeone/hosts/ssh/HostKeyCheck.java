package dev.kubeone.hosts.ssh;

import com.hierynomus.sshj.userauth.certificate.Certificate;
import dev.kubeone.hosts.HostAddress;
import dev.kubeone.hosts.HostException;
import java.security.PublicKey;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.schmizz.sshj.common.KeyType;
import net.schmizz.sshj.transport.verification.HostKeyVerifier;
import org.jspecify.annotations.Nullable;

/** Verifies the key that a host presents and records the reason for a rejection. */
final class HostKeyCheck implements HostKeyVerifier {
    private final HostAddress at;
    private final HostKeys keys;
    private volatile @Nullable HostException refusal;

    HostKeyCheck(HostAddress at, HostKeys keys) {
        this.at = at;
        this.keys = keys;
    }

    Optional<HostException> refusal() {
        return Optional.ofNullable(refusal);
    }

    @Override
    public boolean verify(String hostname, int port, PublicKey shown) {
        try {
            verify(shown);
            return true;
        } catch (HostException e) {
            refusal = e;
            return false;
        }
    }

    private void verify(PublicKey shown) {
        var expected = keys.expected(at);
        if (shown instanceof Certificate<?> certificate) {
            if (isSignedByKnownAuthority(certificate, expected)) {
                return;
            }
            verifyPlain(certificate.getKey(), expected);
        } else {
            verifyPlain(shown, expected);
        }
    }

    private void verifyPlain(PublicKey shown, List<KnownHostsLine> expected) {
        var came = HostKey.of(shown);
        if (expected.stream().allMatch(KnownHostsLine::isAuthority)) {
            keys.acceptNew(at, came);
        } else {
            keys.check(at, expected, came);
        }
    }

    /** sshj has already verified the signature, principals and validity period. */
    private static boolean isSignedByKnownAuthority(Certificate<?> certificate, List<KnownHostsLine> expected) {
        return expected.stream()
                        .filter(KnownHostsLine::isAuthority)
                        .anyMatch(line -> Arrays.equals(line.key().blob(), certificate.getSignatureKey()))
                && expected.stream()
                        .filter(KnownHostsLine::isRevoked)
                        .noneMatch(line -> Arrays.equals(line.key().blob(), certificate.getSignatureKey())
                                || line.key().equals(HostKey.of(certificate.getKey())));
    }

    /** Prefers the algorithms of the known keys, so that the host presents a key that can be verified. */
    @Override
    public List<String> findExistingAlgorithms(String hostname, int port) {
        try {
            return keys.expected(at).stream().flatMap(HostKeyCheck::algorithms).toList();
        } catch (HostException e) {
            refusal = e;
            return List.of();
        }
    }

    private static Stream<String> algorithms(KnownHostsLine line) {
        if (line.isAuthority()) {
            return Arrays.stream(KeyType.values())
                    .filter(type -> type.getParent() != null)
                    .map(KeyType::toString);
        }
        // An RSA key supports three signature algorithms, and current hosts reject ssh-rsa.
        return line.key().type().equals("ssh-rsa")
                ? Stream.of("rsa-sha2-512", "rsa-sha2-256", "ssh-rsa")
                : Stream.of(line.key().type());
    }
}
