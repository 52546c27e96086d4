/** Contracts for pods, workloads and evictions. */
@NullMarked
package dev.kubeone.steps.kubernetes.pods;

import org.jspecify.annotations.NullMarked;
