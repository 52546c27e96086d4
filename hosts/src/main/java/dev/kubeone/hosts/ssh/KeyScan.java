package dev.kubeone.hosts.ssh;

import com.hierynomus.sshj.userauth.certificate.Certificate;
import java.security.PublicKey;
import java.util.List;
import java.util.Optional;
import net.schmizz.sshj.transport.verification.HostKeyVerifier;
import org.jspecify.annotations.Nullable;

/** Notes the key that a host presents and rejects it, which closes the connection before authentication. */
final class KeyScan implements HostKeyVerifier {
    private volatile @Nullable HostKey presented;

    Optional<HostKey> presented() {
        return Optional.ofNullable(presented);
    }

    @Override
    public boolean verify(String hostname, int port, PublicKey shown) {
        presented = HostKey.of(shown instanceof Certificate<?> certificate ? certificate.getKey() : shown);
        return false;
    }

    @Override
    public List<String> findExistingAlgorithms(String hostname, int port) {
        return List.of();
    }
}
