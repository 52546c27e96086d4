package dev.kubeone.steps.kubernetes;

import dev.kubeone.hosts.Secret;
import java.time.Duration;

/** Bootstrap tokens. */
public interface JoinTokens {

    /** Creates a token for a single join. */
    Secret create(Duration lifetime);

    /** Deletes a token after use. */
    void delete(Secret token);
}
