package dev.kubeone.hosts.ssh;

import com.hierynomus.sshj.key.KeyAlgorithm;
import com.hierynomus.sshj.key.KeyAlgorithms;
import java.util.ArrayList;
import java.util.List;
import net.schmizz.sshj.common.Factory;
import net.schmizz.sshj.common.KeyType;
import net.schmizz.sshj.signature.Signature;
import net.schmizz.sshj.signature.SignatureRSA;

/** sshj signs for an RSA certificate only with SHA-1, which OpenSSH rejects since 8.8. */
final class RsaAlgorithms {
    /** An RSA key or certificate is offered with SHA-512, SHA-256 and SHA-1 in turn. */
    static final int ATTEMPTS = 3;

    private RsaAlgorithms() {}

    /** Adds the SHA-2 algorithms after those of plain RSA keys, so that a host still presents its key, not its certificate. */
    static List<Factory.Named<KeyAlgorithm>> addTo(List<Factory.Named<KeyAlgorithm>> defaults) {
        var all = new ArrayList<>(defaults);
        var sha1 = all.stream().map(Factory.Named::getName).toList().indexOf(KeyType.RSA_CERT.toString());
        all.addAll(
                sha1,
                List.of(
                        certificate(new SignatureRSA.FactoryRSASHA512()),
                        certificate(new SignatureRSA.FactoryRSASHA256())));
        return all;
    }

    private static KeyAlgorithms.Factory certificate(Factory.Named<Signature> signature) {
        return new KeyAlgorithms.Factory(signature.getName() + "-cert-v01@openssh.com", signature, KeyType.RSA_CERT);
    }
}
