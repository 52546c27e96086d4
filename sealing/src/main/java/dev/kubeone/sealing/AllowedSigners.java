package dev.kubeone.sealing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Verifies signatures against an allowed signers file (see ALLOWED SIGNERS in ssh-keygen(1)), which is reloaded when it
 * changes. Supports the {@code namespaces}, {@code valid-after} and {@code valid-before} options, and {@link SignerLimits}.
 * CAs are not supported.
 */
public final class AllowedSigners {
    private final Path file;
    private FileTime read = FileTime.fromMillis(-1);
    private List<AllowedSigner> signers = List.of();

    private AllowedSigners(Path file) {
        this.file = file;
    }

    /** What a request needs of a signer that has limits. */
    public interface Need {
        /** Returns what the limits do not permit, as a verb phrase. */
        Optional<String> beyond(SignerLimits limits);
    }

    /** @throws SealingException if the file cannot be read or has an invalid line */
    public static AllowedSigners in(Path file) {
        var signers = new AllowedSigners(file);
        signers.signers();
        return signers;
    }

    /**
     * Verifies a signature and returns the signer's principal.
     *
     * @param namespace the required signature namespace
     * @throws UntrustedException if the namespace differs, the signature is invalid, or the signer is not authorized
     */
    public String principal(String namespace, byte[] message, String signature, Instant now, Need need) {
        var parsed = SshSignature.parse(signature);
        if (!parsed.namespace().equals(namespace)) {
            throw new UntrustedException("the signature is for " + parsed.namespace() + ", not for " + namespace);
        }
        if (!parsed.matches(message)) {
            throw new UntrustedException("the signature does not match because the signed content was modified");
        }
        return allowed(namespace, parsed, now, need);
    }

    /**
     * Checks that the signing key is authorized for a namespace. Does not verify the signature.
     *
     * @throws UntrustedException if the key is not authorized
     */
    public void requireAllowed(String namespace, String signature, Instant now, Need need) {
        allowed(namespace, SshSignature.parse(signature), now, need);
    }

    private String allowed(String namespace, SshSignature parsed, Instant now, Need need) {
        var fingerprint = SshSignature.fingerprint(parsed.publicKey());
        var named =
                signers().stream().filter(one -> one.has(parsed.publicKey())).toList();
        if (named.isEmpty()) {
            throw new UntrustedException("key " + fingerprint + " is not among the allowed signers");
        }
        var refusal = "is not currently authorized for " + namespace;
        for (var signer : named) {
            if (signer.allows(namespace, now)) {
                var excess = signer.limits().equals(SignerLimits.NONE)
                        ? Optional.<String>empty()
                        : need.beyond(signer.limits());
                if (excess.isEmpty()) {
                    return signer.principal();
                }
                refusal = "is limited to the clusters "
                        + String.join(", ", signer.limits().clusters()) + ", and may not " + excess.get();
            }
        }
        throw new UntrustedException(
                "key " + fingerprint + " of " + named.get(0).principal() + " " + refusal);
    }

    private synchronized List<AllowedSigner> signers() {
        try {
            var changed = Files.getLastModifiedTime(file);
            if (!changed.equals(read)) {
                signers = parse(Files.readAllLines(file));
                read = changed;
            }
            return signers;
        } catch (IOException unreadable) {
            throw new SealingException("the allowed signers file " + file + " cannot be read", unreadable);
        }
    }

    private List<AllowedSigner> parse(List<String> lines) {
        var all = new ArrayList<AllowedSigner>();
        for (var number = 1; number <= lines.size(); number++) {
            var line = lines.get(number - 1).strip();
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            try {
                all.add(AllowedSigner.parse(line));
            } catch (IllegalArgumentException wrong) {
                throw new SealingException(file + ", line " + number + ": " + wrong.getMessage(), wrong);
            }
        }
        return List.copyOf(all);
    }
}
