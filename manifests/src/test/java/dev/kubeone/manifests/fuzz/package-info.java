/** Fuzz tests for the readers: invariants, input generation and the regression corpus. */
package dev.kubeone.manifests.fuzz;
