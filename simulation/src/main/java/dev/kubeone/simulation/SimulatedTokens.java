package dev.kubeone.simulation;

import dev.kubeone.hosts.Secret;
import dev.kubeone.steps.kubernetes.JoinTokens;
import java.math.BigInteger;
import java.security.SecureRandom;
import java.time.Duration;

/** Join tokens of a simulated cluster: only their digests are kept. */
record SimulatedTokens(SimulatedApiStore store) implements JoinTokens {
    private static final SecureRandom RANDOM = new SecureRandom();

    /** Uses the real format, so that redaction applies. */
    @Override
    public Secret create(Duration lifetime) {
        var letters = "0".repeat(22) + new BigInteger(110, RANDOM).toString(36);
        letters = letters.substring(letters.length() - 22);
        var token = new Secret(letters.substring(0, 6) + "." + letters.substring(6));
        var until = store.nowMs() + lifetime.toMillis();
        store.change(record ->
                record.withTokens(SimulatedApiStore.with(record.tokens(), ClusterModel.digest(token), until)));
        return token;
    }

    @Override
    public void delete(Secret token) {
        store.change(
                record -> record.withTokens(SimulatedApiStore.without(record.tokens(), ClusterModel.digest(token))));
    }
}
