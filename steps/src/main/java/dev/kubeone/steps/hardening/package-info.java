/** The host settings of the CIS Kubernetes Benchmark. */
@NullMarked
package dev.kubeone.steps.hardening;

import org.jspecify.annotations.NullMarked;
