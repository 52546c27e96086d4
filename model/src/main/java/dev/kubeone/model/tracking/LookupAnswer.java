package dev.kubeone.model.tracking;

import dev.kubeone.model.messages.RunRequest;
import org.jspecify.annotations.Nullable;

/**
 * The result of a {@link LookupRequest}.
 *
 * @param last the last request that ran; null if there is none, or it was not requested
 */
public record LookupAnswer(KnownCluster known, @Nullable RunRequest last) {}
