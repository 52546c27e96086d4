package dev.kubeone.model.messages;

import dev.kubeone.model.facts.ClusterFacts;

/**
 * A rehearsal request with its initial state.
 *
 * @param facts the facts of the real cluster; contains no hosts if the cluster was not observed
 */
public record RehearsalOrder(RehearsalRequest request, ClusterFacts facts) {}
