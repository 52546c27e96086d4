package dev.kubeone.worker;

import dev.kubeone.sealing.AllowedSigners;
import dev.kubeone.sealing.SealingException;
import dev.kubeone.sealing.UntrustedException;
import dev.kubeone.sealing.WorkerKey;
import dev.kubeone.workflows.trust.NotProvenException;
import dev.kubeone.workflows.trust.Reach;
import dev.kubeone.workflows.trust.Signatures;
import java.nio.file.Path;
import java.time.Clock;

/** Verifies signatures against the worker's {@code allowed_signers} file. */
final class KnownKeys implements Signatures {
    private final AllowedSigners signers;
    private final WorkerKey key;
    private final Clock clock;
    private final Reach reach;

    /** @throws SealingException if the file cannot be read or contains an invalid line */
    KnownKeys(Path file, WorkerKey key, Clock clock) {
        this(AllowedSigners.in(file), key, clock, Reach.EVERYTHING);
    }

    private KnownKeys(AllowedSigners signers, WorkerKey key, Clock clock, Reach reach) {
        this.key = key;
        this.signers = signers;
        this.clock = clock;
        this.reach = reach;
    }

    @Override
    public Signatures about(Reach other) {
        return new KnownKeys(signers, key, clock, other);
    }

    @Override
    public String principal(String namespace, byte[] text, String signature) {
        try {
            return signers.principal(namespace, text, signature, clock.instant(), new RequestNeeds(reach, key));
        } catch (UntrustedException | SealingException why) {
            throw new NotProvenException(String.valueOf(why.getMessage()), why);
        }
    }

    @Override
    public void requireAllowed(String namespace, String signature) {
        try {
            signers.requireAllowed(namespace, signature, clock.instant(), new RequestNeeds(reach, key));
        } catch (UntrustedException | SealingException why) {
            throw new NotProvenException(String.valueOf(why.getMessage()), why);
        }
    }
}
